"""Uploaded files in a bucket, which several machines share. It stays private: the portal hands out each file itself."""

import logging

from boto3.exceptions import Boto3Error
from boto3.s3.transfer import TransferConfig
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError
from django.core.exceptions import ValidationError
from django.utils.functional import cached_property
from s3transfer.exceptions import RetriesExceededError
from storages.backends.s3 import S3Storage

from common import tasks
from common.storage import NO_ROOM, FileRefusedError, FilesAwayError

logger = logging.getLogger(__name__)


class Bucket(S3Storage):
    """MEDIA_BUCKET, at Amazon or any server that speaks S3. The AWS_… variables of the environment say where."""

    def get_default_settings(self):
        """A server that is away is given up after seconds."""
        patience = Config(connect_timeout=3, read_timeout=20, retries={"total_max_attempts": 2})
        return super().get_default_settings() | {
            "file_overwrite": False,
            "client_config": patience,
            "transfer_config": TransferConfig(num_download_attempts=1),  # or a download waits five times as long
        }

    def save(self, name, content, max_length=None):
        """Keep `content`. Raises ValidationError if the bucket doesn't take it."""
        try:
            return super().save(name, content, max_length)
        except (BotoCoreError, Boto3Error, ClientError) as fault:
            logger.exception("An upload can't be kept in the bucket")
            raise ValidationError(NO_ROOM) from fault

    def open(self, name, mode="rb"):
        """The file. Raises FilesAwayError if the bucket doesn't answer."""
        try:
            return super().open(name, mode).open()  # the first only checks that it exists, the second fetches it
        except ClientError as fault:
            raise FileRefusedError from fault
        except (BotoCoreError, RetriesExceededError) as fault:
            raise FilesAwayError from fault

    def delete(self, name):
        """Delete the file. If that fails, a worker tries again, and meanwhile the nightly check names the file."""
        try:
            super().delete(name)
        except BotoCoreError, ClientError:
            logger.exception("%s can't be deleted from the bucket", name)
            tasks.soon(tasks.delete_from_bucket, bucket=self.bucket_name, name=name)

    def delete_or_fail(self, name):
        """Delete the file, or raise FilesAwayError within seconds: emails may be waiting for the worker."""
        try:
            self._impatient.delete(name)
        except (BotoCoreError, ClientError) as fault:
            raise FilesAwayError from fault

    def sizes(self):
        """{name: bytes} of all files. Unlike `size`, it takes one request for a thousand."""
        return {each.key: each.size for each in self.bucket.objects.all()}

    def trouble(self):
        """Why uploads fail; empty if they don't."""
        try:
            self._impatient.connection.meta.client.head_bucket(Bucket=self.bucket_name)
        except (BotoCoreError, ClientError) as fault:
            return f"The bucket of files does not answer: {type(fault).__name__}."
        return ""

    @cached_property
    def _impatient(self):
        """The same bucket for what must answer within a few seconds, such as /readyz and /metrics."""
        patience = Config(connect_timeout=2, read_timeout=2, retries={"total_max_attempts": 2})
        return S3Storage(bucket_name=self.bucket_name, client_config=patience)
