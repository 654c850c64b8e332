"""Pages of what schools lend each other, and of bookings."""

from datetime import timedelta

from django.utils import timezone

from meetings.models import CalendarAddress
from outbox.models import label_of
from resources.cover.links import answer_link
from resources.models import (
    Booking,
    Contract,
    ContractMember,
    CoverRequest,
    Resource,
    SharedPerson,
    SupplyPerson,
    TrainedUser,
)
from tests.matrix.outcomes import table

# Brook Lane owns the hall and shares it with the heads' cluster; Moss Bank booked it. Moss Bank asked for cover,
# which Brook Lane gives, and is in a contract of the cluster. Brook Lane shares a therapist with it.
PAGES = table(
    """
                          anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
resources:answer_cover    yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
resources:ask_cover       in   -   -    -   yes no  yes  yes  yes no    no   no   no    no   no    no  no
resources:booking         in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
resources:calendar        in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   -
resources:cancel          in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
resources:cancel_cover    in   -   -    -   yes no  yes  no   no  no    no   no   no    -    -     -   no
resources:carry_on_cover  in   -   -    -   yes no  yes  yes  yes no    no   no   no    -    -     -   no
resources:change          in   -   -    -   no  no  no   yes  yes no    no   no   no    -    -     -   -
resources:change_contract in   -   -    -   no  -   no   no   yes no    -    yes  -     -    no    -   -
resources:confirm_cover   in   -   -    -   yes no  yes  yes  yes no    no   no   no    -    -     -   no
resources:contract        in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
resources:contract_csv    in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
resources:contracts       in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   yes   no  no
resources:cover           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   no   no    no  yes
resources:cover_request   in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
resources:decide          in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:feed            yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
resources:join_contract   in   -   -    -   yes -   yes  yes  yes no    -    no   -     -    no    -   -
resources:add_trained_user   in   -   -    -   yes -   yes  yes  yes no    -    no   -     -    no    -   -
resources:trained_user in - yes -   yes -   yes  -    -   -     -    -    -     -    -     -   -
resources:leave_contract  in   -   -    -   yes -   yes  no   no  no    -    no   -     -    no    -   -
resources:stay_in_contract in   -   -    -   yes -   yes  no   no  no    -    no   -     -    no    -   -
resources:list            in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
resources:bookings        in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
resources:move            in   -   -    -   yes -   yes  no   no  -     -    -    -     -    -     -   -
resources:offer           in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
resources:offer_cover     in   -   -    -   yes no  yes  yes  yes no    no   no   no    -    -     -   no
resources:record_contract in   -   -    -   no  no  no   no   yes no    no   yes  no    no   no    no  no
resources:detail          in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   -
resources:supply          in   -   -    -   yes no  yes  yes  yes no    no   no   no    no   no    no  no
resources:ask_supply_person in  -   -    -   yes no  yes  yes  yes no    no   no   no    no   no    no  no
resources:supply_person   in   -   yes  -   no  -   no   -    -   -     -    -    -     -    -     -   -
resources:remove_supply_person in - yes -   yes -   yes  -    -   -     -    -    -     -    -     -   -
resources:shared_staff    in   -   -    -   yes no  yes  yes  yes no    no   no   no    no   no    no  no
resources:share_person    in   -   -    -   yes no  yes  yes  yes no    no   no   no    no   no    no  no
resources:shared_person   in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
resources:add_weekly_time in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:correct_name    in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:change_price    in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:change_last_day in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:ask_to_share    in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:stop_sharing    in   -   -    -   no  -   no   yes  yes -     -    -    -     -    -     -   -
resources:be_away         in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
resources:end_weekly_time in   -   -    -   -   -   -    yes  yes -     -    -    -     -    -     -   -
resources:agree_to_share  in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
resources:leave_shared_person in - -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
resources:remove_absence  in   -   -    -   -   -   -    yes  yes -     -    -    -     -    -     -   -
resources:used            in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
resources:withdraw        in   -   -    -   no  no  no   yes  yes no    no   no   no    -    -     -   -
resources:send_someone_else in -   -    -   no  no  no   yes  yes no    no   no   no    -    -     -   no
resources:withdraw_cover  in   -   -    -   no  no  no   yes  yes no    no   no   no    -    -     -   no
resources:widen_cover     in   -   -    -   yes no  yes  no   no  no    no   no   no    -    -     -   no
"""
)


def stage(cast):
    """A hall in Ashworth that is booked, in which the outsider has no part. Offers are made for Moss Bank."""
    hall = Resource.objects.create(owner=cast.brook_lane, kind="room", name="Hall", offered_by=cast.organiser)
    hall.shared_with.add(cast.cluster)
    starts_at = timezone.now() + timedelta(days=7)
    booking = Booking.objects.create(
        resource=hall,
        school=cast.moss_bank,
        group=cast.cluster,
        purpose="Concert",
        booked_by=cast.sbm,
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=1),
        free_again_at=starts_at + timedelta(hours=1),
        state="asked",
    )
    cover = CoverRequest.objects.create(
        group=cast.cluster,
        school=cast.moss_bank,
        work="teacher",
        location="Main entrance",
        note="Year 4",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=1),
        asked_by=cast.sbm,
        lender=cast.brook_lane,
        person_name="Teacher of Brook Lane",
        accepted_by=cast.organiser,
        accepted_at=timezone.now(),
    )
    contract = Contract.objects.create(
        group=cast.cluster,
        title="Phonics software",
        supplier="Reading Company",
        starts_on="2026-09-01",
        ends_on="2030-09-01",
        alone_pence=90_000,
        together_pence=60_000,
        signed_by="Head teacher of Brook Lane",
        recorded_by=cast.organiser,
    )
    prices = {"alone_pence": 90_000, "together_pence": 60_000, "starts_on": "2026-09-01"}
    member = ContractMember.objects.create(contract=contract, school=cast.moss_bank, **prices)
    contracts = dict.fromkeys(
        ("contract", "contract_csv", "change_contract", "join_contract", "add_trained_user"), contract.pk
    )
    trained = TrainedUser.objects.create(
        contract=contract, school=cast.moss_bank, person=cast.site_manager, asked_by=cast.sbm
    )
    listed = SupplyPerson.objects.create(
        group=cast.cluster,
        school=cast.moss_bank,
        person=cast.site_manager,
        work="caretaker",
        skills="Boilers",
        days=[0],
        checked_on="2026-09-01",
        asked_by=cast.sbm,
    )
    period = {"starts_on": "2026-09-01", "ends_on": "2030-09-01"}
    therapist = SharedPerson.objects.create(
        group=cast.cluster,
        employer=cast.brook_lane,
        person_name="Therapist of Brook Lane",
        job_title="Speech therapist",
        work="specialist",
        charged_until="2026-09-01",
        shared_by=cast.organiser,
        **period,
    )
    sharing = therapist.schools.create(school=cast.moss_bank)
    time = {"weekday": 0, "starts": "09:00", "ends": "12:00", "place": cast.moss_bank}
    monday = sharing.times.create(shared=therapist, **time, **period)
    absence = therapist.absences.create(school=cast.brook_lane, said_by=cast.organiser, **period)
    staff = ("shared_person", "add_weekly_time", "ask_to_share", "correct_name", "change_price", "change_last_day")
    staff += ("stop_sharing", "be_away")
    covers = ("cover_request", "offer_cover", "withdraw_cover", "cancel_cover", "confirm_cover", "widen_cover")
    covers += ("send_someone_else",)
    covers += ("carry_on_cover",)
    pages = (
        contracts
        | {"answer_cover": answer_link(cover, cast.member).split("/")[-2]}
        | {
            "leave_contract": member.pk,
            "stay_in_contract": member.pk,
            "trained_user": trained.pk,
            "supply_person": listed.pk,
            "remove_supply_person": listed.pk,
        }
        | dict.fromkeys(covers, cover.pk)
        | dict.fromkeys(staff, therapist.pk)
        | dict.fromkeys(("agree_to_share", "leave_shared_person"), sharing.pk)
        | {"end_weekly_time": monday.pk, "remove_absence": absence.pk}
        | dict.fromkeys(("booking", "cancel", "decide", "move", "used"), booking.pk)
    )
    pages["feed"] = CalendarAddress.objects.add(cast.sbm, label_of(hall))
    places = {"school": cast.moss_bank.pk, "slug": cast.cluster.slug}
    return places | {"resources": hall.pk} | {f"resources:{name}": pk for name, pk in pages.items()}
