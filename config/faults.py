"""The page for a fault of the portal's own, which says where trying again will help."""

import errno
import sys

from django.db import DatabaseError, InterfaceError, OperationalError
from django.http import HttpResponse
from django.template.loader import render_to_string
from django.views import defaults

from common.separate import StoppedError
from common.storage import FilesAwayError
from common.typed import what_was_typed
from config import monitoring


def server_error(request):
    """What Django calls for any fault."""
    fault = sys.exception()
    if _is_database_away(fault):
        monitoring.FAULTS.labels(type(fault.__cause__ or fault).__name__).inc()
        reason = "The portal’s database is busy or can’t be reached."
    elif isinstance(fault, OSError) and fault.errno in (errno.ENOSPC, errno.EDQUOT):
        reason = "The portal has no room for files at the moment."
    elif isinstance(fault, FilesAwayError):
        reason = "The portal can’t reach its files at the moment."
    elif isinstance(fault, StoppedError):
        reason = "We couldn’t make the PDF. If this keeps happening, print the page instead."
    else:
        return defaults.server_error(request)
    return HttpResponse(render_to_string("503.html", {"reason": reason, "typed": what_was_typed(request)}), status=503)


def _is_database_away(fault):
    """Whether the database can't be reached, is too busy, or was restarted."""
    return isinstance(fault, OperationalError | InterfaceError) or type(fault) is DatabaseError
