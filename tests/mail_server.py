"""A mail server for tests that answers as the reader's address says: 550@… refuses, hangs-up-after-data@… hangs up."""

import asyncio
from base64 import b64encode
from email import message_from_bytes, policy

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from tests.ports import free_port


class Script:
    """What the server does, by the local part of the reader's address, and what it took."""

    def __init__(self):
        self.taken = []
        self.bodies_seen = []
        self.connections = 0
        self.sender_refusal = None
        self.greylisted = set()

    async def handle_EHLO(self, server, session, envelope, hostname, responses):
        self.connections += 1
        session.host_name = hostname
        return responses

    async def handle_MAIL(self, server, session, envelope, address, options):
        if self.sender_refusal:
            return self.sender_refusal
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):
        local = address.partition("@")[0]
        if local == "hangs-up-at-rcpt":
            return self._hang_up(server)
        if local == "no-relay":
            return "550 5.7.1 Unable to relay"
        if local == "unknown":
            return "550 5.7.1 No such user!"
        if local == "not-owned":
            return "553 5.7.1 Sender address rejected: not owned by user"
        if local == "sender-unknown":
            return "550 5.1.1 <portal@council.example>: Sender address rejected: User unknown"
        if local == "listed":
            return "550 Your IP is on a block list"
        if local.isdecimal():
            return f"{local} The mailbox answers {local}"
        if local == "greylisted" and address not in self.greylisted:
            self.greylisted.add(address)
            return "450 Try again in a minute"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos[0].startswith("daily-limit@"):
            return "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"
        local = envelope.rcpt_tos[0].partition("@")[0]
        self.bodies_seen.append(envelope.content)
        if local == "hangs-up-after-data":
            return self._hang_up(server)
        if local == "silent-after-data":
            await asyncio.Event().wait()
        if local.startswith("data-"):
            return f"{local[5:]} The content answers {local[5:]}"
        self.taken.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 Taken"

    def _hang_up(self, server):
        server.transport.abort()
        return "421 Gone"


class WantsToken(Script):
    """Takes emails from whoever signs in with the token "good"."""

    async def handle_MAIL(self, server, session, envelope, address, options):
        if not session.authenticated:
            return "530 5.7.57 Client not authenticated to send mail"
        return await super().handle_MAIL(server, session, envelope, address, options)

    async def auth_XOAUTH2(self, server, args):
        proof = "user=portal@council.example\1auth=Bearer good\1\1"
        if args[1] == b64encode(proof.encode()).decode():
            return AuthResult(success=True)
        await server.challenge_auth('{"status": "400"}')
        return AuthResult(success=False, handled=False)


def start(script, port=0, **options):
    """A running server for `script`; `.port` says where, `.stop()` ends it."""
    controller = Controller(script, hostname="127.0.0.1", port=port or free_port(), decode_data=False, **options)
    controller.start()
    return controller
