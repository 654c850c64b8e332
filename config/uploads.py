"""How much is read of a form with files."""

from io import BytesIO

from django.core.files.uploadhandler import FileUploadHandler
from django.http.multipartparser import MultiPartParser

MOST_BYTES = 64_000


class ReadLittleUnlessSignedIn(FileUploadHandler):
    """Django reads the whole form before it asks who sent it, and a few megabytes can be made to take many seconds. No
    public form has files. Reading its start still lets someone whose session has ended copy what they typed."""

    def handle_raw_input(self, input_data, meta, content_length, boundary, encoding=None):
        """(POST, FILES) from the start of a stranger's large form; None leaves the form to Django's handlers."""
        user = getattr(self.request, "user", None)  # missing if an early fault is being reported
        if content_length <= MOST_BYTES or (user and user.is_authenticated):
            return None
        return MultiPartParser(meta, BytesIO(input_data.read(MOST_BYTES)), [], encoding).parse()

    def receive_data_chunk(self, raw_data, start):
        return raw_data

    def file_complete(self, file_size):
        return None
