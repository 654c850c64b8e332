"""A web server for tests that begins to send a file and then stalls."""

from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread


@contextmanager
def running(meanwhile=lambda: None, *, refuses=()):
    """The address of a server that sends half of any file, calls `meanwhile()` and hangs up. If that returns
    True, it sends the rest first. It answers 403 for the paths that it `refuses`, and to a DELETE unless
    `meanwhile()` returns True."""

    class Stalling(BaseHTTPRequestHandler):
        def do_HEAD(self):
            self.send_response(403 if self.path in refuses else 200)
            self.send_header("Content-Length", "8")
            self.end_headers()

        def do_GET(self):
            self.do_HEAD()
            self.wfile.write(b"Half")
            if meanwhile():
                self.wfile.write(b"Rest")

        def do_DELETE(self):
            self.send_response(204 if meanwhile() else 403)
            self.end_headers()

        def log_message(self, *_):
            """Say nothing."""

    with ThreadingHTTPServer(("127.0.0.1", 0), Stalling) as server:
        Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
