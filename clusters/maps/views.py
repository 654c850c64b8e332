"""The public front page, and an area's groups with their schools as a list."""

from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from clusters.maps import grouping
from clusters.maps.cells import cells_of
from clusters.models import Group, LocalAuthority
from clusters.schools.forms import AreaForm
from common import exports
from common.guards import public

ON_THE_FRONT = 4
"""Partnerships and governor groups that the front page names; others are on the lists."""


@public
def front(request):
    """What clusters are, and those of one authority as a map: for people who aren't signed in. They share a copy of the
    map and the groups, which is made anew every five minutes."""
    form = AreaForm(request)
    if form.ended:
        return redirect("clusters:reorganised", code=form.ended.code)
    context = {"form": form, "authority": form.authority}
    if form.authority:
        groups = Group.objects.active().of_authority(form.authority)
        context |= {
            "cells": SimpleLazyObject(lambda: cells_of(groups.clusters().for_map())),
            "partnerships": groups.partnerships().for_listing()[:ON_THE_FRONT],
            "governor_groups": groups.governor_groups().for_listing()[:ON_THE_FRONT],
        }
    return render(request, "clusters/maps/front.html", context)


@public
def clusters_and_schools(request):
    """Which groups there are and which schools are in each, as a page that prints well. Visitors share one copy, which
    is made anew every five minutes; people who are signed in see the groups as they are now."""
    form = AreaForm(request)
    if form.ended:
        return redirect("clusters:reorganised", code=form.ended.code)
    groups = SimpleLazyObject(lambda: grouping.groups_of(form.authority) if form.authority else [])
    context = {"form": form, "authority": form.authority, "groups": groups, "today": timezone.localdate()}
    return render(request, "clusters/maps/clusters_and_schools.html", context)


@public
def clusters_and_schools_csv(request, code):
    """The same as a table for a spreadsheet."""
    authority = get_object_or_404(LocalAuthority, code=code)
    if authority.ended_on:
        return redirect("clusters:reorganised", code=code)
    return exports.csv_response(f"clusters-and-schools-{code}", grouping.HEADER, grouping.rows(authority))
