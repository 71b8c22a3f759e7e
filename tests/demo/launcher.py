#!/usr/bin/python3
"""Gives the demo's web applications addresses that keep working.

usage: launcher.py TRAC DIR PORT NODE...

An address of trac web works once, for ten minutes. A request for /NODE therefore runs trac web, as
the desktop menu does, and redirects to the new address. trac web accepts only its own user's
browsers, so the address is of no use to another user.
"""
import json
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

trac, directory, port, *nodes = sys.argv[1:]
starting = threading.Lock()


class Launcher(BaseHTTPRequestHandler):
    def do_GET(self):
        node = self.path.strip("/") or nodes[0]
        if node not in nodes:
            self.send_error(404)
            return
        # The first trac web stays as the server. Later ones print an address and exit.
        with starting:
            web = subprocess.Popen([trac, "--home", f"{directory}/{node}", "web", "--no-browser",
                                    "--json"], stdout=subprocess.PIPE)
            line = web.stdout.readline()
        if not line.startswith(b'{"address"'):
            self.send_error(503, explain="trac web did not start. Run make demo-stop, then "
                                         "make demo KEEP=1")
            return
        self.send_response(303)
        self.send_header("Location", json.loads(line)["address"])
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(port)), Launcher).serve_forever()
