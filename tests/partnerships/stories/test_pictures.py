"""Pictures in stories: who may be shown, who sees them, and that they go when someone says so."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile

from partnerships.models import Story, StoryPicture
from partnerships.stories import actions
from tests.documents.files import photo
from tests.pages import hidden, press, send, submit, text


@pytest.fixture
def story(cast, partnership):
    story = Story(group=partnership, title="One minibus", text="We share it.", reach="public", school=cast.moss_bank)
    return actions.share(story, by=cast.member)


def add(client, address, **typed):
    """Choose a photo at `address`, and press the button."""
    file = SimpleUploadedFile("bus.jpg", photo())
    sent = {**hidden(client.get(address)), "picture": file, "shows": "A yellow minibus", **typed}
    return client.post(address, sent, follow=True)


def test_a_picture_needs_consent_and_words(cast, sign_in, page, story, history):
    member = sign_in(cast.member)

    refused = text(add(member, page("add_picture", story), shows=""))
    assert "Confirm that you have consent" in refused
    assert "Enter what it shows" in refused
    shown = text(add(member, page("add_picture", story), has_consent="on"))

    assert 'alt="A yellow minibus"' in shown
    assert history()[-1] == "confirmed the consent for a picture and added it to the story “One minibus”"


def test_a_story_is_shared_with_its_picture(cast, sign_in, page):
    member, address = sign_in(cast.member), page("share_story")
    typed = {"title": "One bus", "text": "We share it.", "kind": "solution", "reach": "members"}

    refused = text(add(member, address, **typed))
    assert "Confirm that you have consent" in refused
    assert "Choose the file again: browsers don’t keep it" in refused
    assert 'alt="A yellow minibus"' in text(add(member, address, **typed, has_consent="on"))


def test_whoever_can_read_the_story_sees_it(cast, client, sign_in, page, story):
    add(sign_in(cast.member), page("add_picture", story), has_consent="on")
    addresses = [page("picture", story), page("small_picture", story)]

    for address in addresses:
        assert client.get(address).headers["Content-Type"] == "image/jpeg"
    assert f'og:image" content="http://testserver{addresses[1]}"' in text(client.get(page("story", story)))
    assert addresses[1] in text(client.get(cast.partnership.get_absolute_url()))
    Story.objects.update(reach="members")
    assert client.get(addresses[0]).status_code == 302
    assert sign_in(cast.outsider).get(addresses[0]).status_code == 404


@pytest.mark.parametrize("verb", ["remove_picture", "withdraw_story"])
def test_it_is_deleted_at_once(cast, sign_in, page, story, verb, django_capture_on_commit_callbacks):
    member = sign_in(cast.member)
    add(member, page("add_picture", story), has_consent="on")
    picture = story.picture
    files = [picture.file.name, picture.small.name]
    assert all(map(default_storage.exists, files))

    with django_capture_on_commit_callbacks(execute=True):
        send(member, page(verb, story))

    assert not StoryPicture.objects.exists()
    assert not any(map(default_storage.exists, files))


def test_another_story_neither_shows_it_nor_takes_it_along_when_withdrawn(cast, client, sign_in, page, story):
    add(sign_in(cast.member), page("add_picture", story), has_consent="on")
    other = Story(group=story.group, title="One choir", text="We sing.", reach="public", school=cast.brook_lane)
    actions.share(other, by=cast.organiser)
    assert [client.get(page(size, other)).status_code for size in ("picture", "small_picture")] == [404, 404]

    actions.withdraw(other, by=cast.organiser)

    assert Story.objects.not_withdrawn().get() == StoryPicture.objects.get().story == story


def test_nobody_adds_one_to_the_story_of_another_school(cast, lead, page, story):
    shown = text(lead.get(page("add_picture", story)))

    assert "Moss Bank Primary School knows who may be shown" in shown
    with pytest.raises(ValidationError, match="knows who may be shown"):
        actions.add_picture(story, None, shows="A yellow minibus", by=cast.lead)


def test_a_picture_that_was_meant_for_members_does_not_go_public_unread(cast, sign_in, page, partnership):
    story = actions.share(Story(group=partnership, title="Choir", text="We sing.", reach="members"), by=cast.member)
    lead, address = sign_in(cast.lead), page("add_picture", story)
    opened = hidden(lead.get(address))
    submit(sign_in(cast.member), "partnerships:change_story", story.pk, reach="public")

    stopped = add(lead, address, **opened, has_consent="on")

    assert "The story is public, so anyone can see the picture" in text(stopped)
    assert not StoryPicture.objects.exists()


def test_nobody_makes_a_picture_public_that_they_have_not_seen(cast, sign_in, page, partnership):
    story = actions.share(Story(group=partnership, title="Choir", text="We sing.", reach="members"), by=cast.member)
    author = sign_in(cast.member)
    opened = author.get(page("change_story", story))
    add(sign_in(cast.lead), page("add_picture", story), has_consent="on")

    stopped = press(author, opened, reach="public")

    assert ("A yellow minibus" in text(stopped), Story.objects.get().is_public) == (True, False)
