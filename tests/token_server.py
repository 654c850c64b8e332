"""Where mail servers' tokens come from, for tests: gives one to whoever posts "client_id=portal", as Exchange Online
does, and tells Dovecot whose it is."""

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit


class Tokens(BaseHTTPRequestHandler):
    def do_POST(self):
        asked = self.rfile.read(int(self.headers["Content-Length"]))
        self._say({"access_token": "good" if asked == b"client_id=portal" else "bad"})

    def do_GET(self):
        is_good = parse_qs(urlsplit(self.path).query).get("token") == ["good"]
        self._say({"active": True, "user": "replies"} if is_good else {"active": False})

    def _say(self, what):
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(what).encode())

    def log_message(self, *_):
        """Say nothing."""


@contextmanager
def running():
    """The address of such a server."""
    server = HTTPServer(("127.0.0.1", 0), Tokens)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}/"
    server.shutdown()
    server.server_close()
