"""How much is read of a form with files."""

from io import BytesIO

from django.core.files.uploadhandler import FileUploadHandler
from django.http.multipartparser import MultiPartParser

BYTES_AT_EACH_END = 32_000


class ReadLittleUnlessSignedIn(FileUploadHandler):
    """Django reads the whole form before it asks who sent it, and a few megabytes can be made to take many seconds. No
    public form has files. Whoever was signed out meanwhile can still copy what they typed above and below the file."""

    def handle_raw_input(self, input_data, meta, content_length, boundary, encoding=None):
        """(POST, FILES) from both ends of a stranger's large form; None leaves the form to Django's handlers."""
        user = getattr(self.request, "user", None)  # missing if an early fault is being reported
        if content_length <= 2 * BYTES_AT_EACH_END or (user and user.is_authenticated):
            return None
        start, end = input_data.read(BYTES_AT_EACH_END), b""
        while more := input_data.read(BYTES_AT_EACH_END):  # all of it, or nginx finds the connection broken
            end = (end + more)[-BYTES_AT_EACH_END:]
        self.request.is_partly_read = True
        # Keep only whole parts of the end: the last bytes of a file must not be added to a text that was cut off.
        _, between, last_parts = end.partition(b"\r\n--" + boundary)
        return MultiPartParser(meta, BytesIO(start + between + last_parts), [], encoding).parse()

    def receive_data_chunk(self, raw_data, start):
        return raw_data

    def file_complete(self, file_size):
        return None
