#!/usr/bin/python3
"""Answers as GLPI's apirest.md says: glpi.py FILE [APP_TOKEN]

FILE holds the inventory, {"Computer": [{"id", "serial", "otherserial", "comment", "states_id",
"entities_id"}], "State": [...]}, and is written again after each change. Prints its port, on loopback
only. Each session is forgotten after some requests, and sees entity 0 until it asks for all; an item
with "locked" refuses changes. With "breaks": N the server breaks once, after N more changes.
With "drops_authorization" it behaves as behind an Apache that drops that header. With "tls": PEM it
serves HTTPS, with the key and certificate in that file.
"""
import html
import json
import ssl
import sys
import urllib.parse
from http.server import BaseHTTPRequestHandler, HTTPServer

FILE = sys.argv[1]
APP_TOKEN = sys.argv[2] if len(sys.argv) > 2 else None
ITEMS = json.load(open(FILE, encoding="utf-8"))
PAGE, LIVES = 50, 40
COLUMNS = {"1": "name", "2": "id", "5": "serial", "6": "otherserial"}
session = {"token": None, "left": 0, "count": 0, "all": False}


class Refused(Exception):
    pass


class Glpi(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def plain(self, body):
        """GLPI 10 gives texts as HTML unless a request says otherwise."""
        if self.headers.get("X-GLPI-Sanitized-Content") == "false":
            return body
        if isinstance(body, dict):
            return {k: self.plain(v) for k, v in body.items()}
        if isinstance(body, list):
            return [self.plain(v) for v in body]
        return html.escape(body) if isinstance(body, str) else body

    def seen(self, itemtype):
        return [i for i in ITEMS.get(itemtype, []) if session["all"] or not i.get("entities_id")]

    def say(self, status, body, **headers):
        data = json.dumps(self.plain(body)).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json; charset=UTF-8")
        self.send_header("Content-Length", str(len(data)))
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(data)

    def refuse(self, status, error, message=""):
        self.say(status, [error, message])
        raise Refused

    def begin(self):
        """Checks what all requests have, and returns path and query."""
        url = urllib.parse.urlsplit(self.path)
        # GLPI 11 has the same interface at both places
        base = next((b for b in ("/apirest.php/", "/api.php/v1/") if url.path.startswith(b)), None)
        if not base:
            self.send_error(404)
            raise Refused
        if APP_TOKEN and self.headers.get("App-Token") != APP_TOKEN:
            self.refuse(400, "ERROR_APP_TOKEN_PARAMETERS_MISSING")
        path = url.path[len(base):].strip("/")
        if path != "initSession":
            session["left"] -= 1
            if self.headers.get("Session-Token") != session["token"] or session["left"] < 0:
                self.refuse(401, "ERROR_SESSION_TOKEN_INVALID", "session_token semble incorrect")
        return path, dict(urllib.parse.parse_qsl(url.query))

    def page(self, rows, query, whole):
        first, last = map(int, query.get("range", f"0-{PAGE - 1}").split("-"))
        if first and first >= len(rows):
            self.refuse(400, "ERROR_RANGE_EXCEED_TOTAL")
        part = rows[first:min(last + 1, first + PAGE)]
        self.say(200 if len(part) == len(rows) else 206, whole(part),
                 Content_Range=f"{first}-{first + len(part) - 1}/{len(rows)}", Accept_Range="990")

    def search(self, itemtype, query):
        asked = []
        while f"criteria[{len(asked)}][field]" in query:
            one = f"criteria[{len(asked)}]"
            assert query[one + "[searchtype]"] == "contains"
            assert not asked or query[one + "[link]"] == "OR"
            asked.append((COLUMNS[query[one + "[field]"]], query[one + "[value]"].lower()))
        rows = [{n: i.get(c, "") for n, c in COLUMNS.items()} for i in self.seen(itemtype)
                if any(value in str(i.get(column, "")).lower() for column, value in asked)]
        self.page(rows, query, lambda part: {"totalcount": len(rows), "count": len(part), "data": part})

    def do_GET(self):
        try:
            path, query = self.begin()
            if int(self.headers.get("Content-Length", 0)):
                self.refuse(400, "ERROR_BAD_REQUEST", "GET must have no body")
            word, _, rest = path.partition("/")
            if path == "initSession":
                if ITEMS.get("drops_authorization"):
                    self.refuse(400, "ERROR_LOGIN_PARAMETERS_MISSING")
                if self.headers.get("Authorization") != "user_token s3cret":
                    self.refuse(401, "ERROR_GLPI_LOGIN_USER_TOKEN")
                session["count"] += 1
                session.update(token=f"session{session['count']}", left=LIVES, all=False)
                self.say(200, {"session_token": session["token"]})
            elif path == "killSession":
                session["token"] = None
                self.say(200, {})
            elif word == "listSearchOptions" and rest in ITEMS:
                self.say(200, {"common": "Characteristics",
                               **{n: {"name": c, "uid": f"{rest}.{c}"} for n, c in COLUMNS.items()}})
            elif word == "search" and rest in ITEMS:
                self.search(rest, query)
            elif word in ITEMS and rest:
                found = [i for i in self.seen(word) if i["id"] == int(rest)]
                self.say(200, found[0]) if found else self.refuse(404, "ERROR_ITEM_NOT_FOUND")
            elif word in ITEMS:
                self.page(ITEMS[word], query, list)
            else:
                self.refuse(400, "ERROR_RESOURCE_NOT_FOUND_NOR_COMMONDBTM", path)
        except Refused:
            pass

    def do_POST(self):
        try:
            path, _ = self.begin()
            asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if path != "changeActiveEntities" or asked != {"entities_id": "all"}:
                self.refuse(400, "ERROR_BAD_REQUEST", path)
            session["all"] = True
            self.say(200, True)
        except Refused:
            pass

    def do_PUT(self):
        try:
            path, _ = self.begin()
            changes = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["input"]
            if ITEMS.get("breaks", len(changes)) < len(changes):
                del ITEMS["breaks"]
                self.send_error(502)
                raise Refused
            if "breaks" in ITEMS:
                ITEMS["breaks"] -= len(changes)
            if len(changes) > PAGE:
                self.refuse(400, "ERROR_BAD_ARRAY", "too many")
            results = []
            for change in changes:
                item = next((i for i in ITEMS[path] if i["id"] == change["id"]), None)
                good = item is not None and not item.get("locked")
                if good:
                    item.update(change)
                results.append({str(change["id"]): good, "message": "" if good else "Locked"})
            ITEMS["puts"] = ITEMS.get("puts", 0) + 1
            with open(FILE, "w", encoding="utf-8") as out:
                json.dump(ITEMS, out, ensure_ascii=False)
            bad = sum(not r[next(iter(r))] for r in results)
            if bad:
                self.refuse(400 if bad == len(results) else 207, "ERROR_GLPI_UPDATE" if
                            bad == len(results) else "ERROR_GLPI_PARTIAL_UPDATE", results)
            self.say(200, results)
        except Refused:
            pass


server = HTTPServer(("127.0.0.1", 0), Glpi)
if "tls" in ITEMS:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(ITEMS["tls"])
    server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()
