"""A real mailbox for tests: Dovecot on a port of its own. Debian 12 has 2.3, and Debian 13 has 2.4."""

import grp
import os
import shutil
import signal
import subprocess
import time
from contextlib import contextmanager
from imaplib import IMAP4

from devtools.services import AS_OWNER, HOME, OWNER, make_private, stopping_with_us
from tests.ports import free_port
from tests.programs import installed

PASSWORD = "pa:ss/word"
CONFIGURATION = """
base_dir = {folder}/run
state_dir = {folder}/state
log_path = {folder}/log
default_login_user = {user}
default_internal_user = {user}
default_internal_group = {group}
first_valid_uid = 1
protocols = imap
listen = 127.0.0.1
ssl = no
auth_mechanisms = plain xoauth2
service imap-login {{
  chroot =
  inet_listener imap {{
    port = {port}
  }}
}}
service anvil {{
  chroot =
}}
"""
FOR_2_4 = """\
dovecot_config_version = 2.4.0
dovecot_storage_version = 2.4.0
mail_driver = maildir
mail_path = {folder}/mail
passdb static {{
  password = {password}
}}
oauth2 {{
  introspection_mode = get
  introspection_url = {tokens_at}?token=
  username_attribute = user
}}
userdb static {{
  fields {{
    uid = {user}
    gid = {group}
    home = {folder}
  }}
}}
"""
FOR_2_3 = """
mail_location = maildir:{folder}/mail
passdb {{
  driver = static
  args = password={password}
}}
passdb {{
  driver = oauth2
  mechanisms = xoauth2
  args = {folder}/oauth
}}
userdb {{
  driver = static
  args = uid={user} gid={group} home={folder}
}}
"""
OAUTH_FOR_2_3 = """
introspection_mode = get
introspection_url = {tokens_at}?token=
username_attribute = user
"""


@contextmanager
def running(*, tokens_at):
    """The port of a server with a mailbox for anyone who knows PASSWORD, or has a token that `tokens_at` knows."""
    program = installed("dovecot", package="dovecot-imapd")
    folder, port = make_private(HOME / f"test-{os.getpid()}-imap", empty=True), free_port()
    names = {"user": OWNER.pw_name, "group": grp.getgrgid(OWNER.pw_gid).gr_name}
    is_old = subprocess.check_output([program, "--version"], text=True).startswith("2.3.")
    text = (FOR_2_3 if is_old else FOR_2_4) + CONFIGURATION
    (folder / "conf").write_text(text.format(folder=folder, port=port, password=PASSWORD, tokens_at=tokens_at, **names))
    (folder / "oauth").write_text(OAUTH_FOR_2_3.format(tokens_at=tokens_at))
    (folder / "oauth").chmod(0o644)
    command = [program, "-F", "-c", str(folder / "conf")]
    server = subprocess.Popen(stopping_with_us(command, signal.SIGTERM), cwd=folder, **AS_OWNER)
    try:
        _wait_for(port)
        yield port
    finally:
        server.terminate()
        server.wait(timeout=20)
        shutil.rmtree(folder)


def _wait_for(port):
    for _ in range(100):
        try:
            return IMAP4("127.0.0.1", port, timeout=20).logout()
        except OSError:
            time.sleep(0.1)
    raise TimeoutError("Dovecot didn't start.")
