"""GOV.UK Notify for tests: takes texts as it does, and answers as the number's last three digits say: 400, 429 or 500.
It hangs up without a word on 000, hangs after it took the text on 111, and finds no phone on 999."""

import json
import time
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import parse_qs, urlsplit

import jwt

SERVICE, SECRET = "11111111-1111-4111-8111-111111111111", "22222222-2222-4222-8222-222222222222"
KEY, TEMPLATE = f"tests-{SERVICE}-{SECRET}", "33333333-3333-4333-8333-333333333333"
REFUSALS = {"400": "phone_number Not a UK mobile number", "429": "Exceeded rate limit", "500": "Internal server error"}


class Notify(BaseHTTPRequestHandler):
    taken, pause = [], 0

    def do_POST(self):
        self._let_in()
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        ending = asked["phone_number"][-3:]
        if ending in REFUSALS:
            return self._say({"errors": [{"message": REFUSALS[ending]}]}, int(ending))
        if ending == "000":
            return self.connection.close()
        assert asked["template_id"] == TEMPLATE
        self.taken.append(asked | {"status": "permanent-failure" if ending == "999" else "delivered"})
        if ending == "111":
            time.sleep(self.pause)
        return self._say({"id": asked["reference"]}, 201)

    def do_GET(self):
        self._let_in()
        (reference,) = parse_qs(urlsplit(self.path).query)["reference"]
        self._say({"notifications": [each for each in self.taken if each["reference"] == reference]})

    def _let_in(self):
        token = self.headers["Authorization"].removeprefix("Bearer ")
        key = jwt.Key.load(SECRET, "HS256")
        assert jwt.decode(token, key, ["HS256"], options={"verify_iat": False})["iss"] == SERVICE

    def _say(self, what, status=200):
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(what).encode())

    def log_message(self, *_):
        """Say nothing."""


class Server(ThreadingHTTPServer):
    def handle_error(self, *_):
        """Whoever asked has hung up."""


@contextmanager
def running(port=0, *, pause=0):
    """(the address of such a server, the texts that it took)"""
    taken = []
    server = Server(("127.0.0.1", port), type("Handler", (Notify,), {"taken": taken, "pause": pause}))
    Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}", taken
    server.shutdown()
    server.server_close()
