"""A client of trac api that validates every response against the server's OpenAPI document.

As a program, it validates the responses that curl_answers has saved (tests/net/api_lib.sh).
"""
import http.client
import json
import os
import re
import select
import subprocess
import sys
import urllib.parse

import jsonschema


class Description:
    def __init__(self, document):
        self.document = document

    def validate(self, schema, value):
        # References are relative to the document, so its components are put into the schema.
        whole = dict(schema, components=self.document["components"])
        jsonschema.Draft202012Validator(whole).validate(value)

    def responses(self, method, path):
        for pattern in sorted(self.document["paths"], key=len, reverse=True):
            operation = self.document["paths"][pattern].get(method.lower())
            if operation and re.fullmatch(re.sub("{.*}", ".+", pattern), path.split("?")[0]):
                return operation["responses"]
        return {"default": {"$ref": "#/components/responses/default"}}

    def check(self, method, path, status, media_type, body):
        """Returns the parsed body. Only errors of HTTP itself may match the default response."""
        responses = self.responses(method, path)
        is_general = len(responses) == 1 or status in (408, 413, 431)
        response = responses.get(str(status)) or (is_general and responses["default"])
        assert response, f"{method} {path}: {status} is not described: {body}"
        if "$ref" in response:
            response = self.document["components"]["responses"][response["$ref"].split("/")[-1]]
        schema = response["content"][media_type].get("schema")
        if not media_type.endswith("json"):
            return body
        value = json.loads(body)
        self.validate(schema, value)
        assert status < 400 or value["status"] == status
        return value


class Client:
    description = None

    def __init__(self, token=None):
        self.url = urllib.parse.urlsplit(os.environ["API"])
        self.connection = http.client.HTTPConnection(self.url.netloc, timeout=120)
        self.headers = {"Authorization": "Bearer " + token} if token else {}
        if not Client.description:
            self.send("GET", "/openapi.json")
            Client.description = Description(json.load(self.connection.getresponse()))

    def send(self, method, path, body=None):
        self.sent = method, path
        if self.connection.sock and select.select([self.connection.sock], [], [], 0)[0]:
            self.connection.close()  # the server has closed it as idle
        self.connection.request(method, self.url.path + path, body, self.headers)

    def receive(self, *statuses):
        self.response = r = self.connection.getresponse()
        self.raw = r.read()
        assert r.status in statuses, (self.sent, r.status, self.raw[:2000])
        return self.description.check(*self.sent, r.status, r.getheader("Content-Type"), self.raw)

    def get(self, path, status=200, **query):
        self.send("GET", path + "?" + urllib.parse.urlencode(query))
        return self.receive(status)

    def post(self, events, status=200, query=""):
        is_json = isinstance(events, (list, dict))
        self.send("POST", "/events" + query, json.dumps(events) if is_json else events)
        return self.receive(status)

    def follow(self, after, **query):
        """Returns all events after the cursor, and the next cursor."""
        events = []
        while True:
            page = self.get("/events", after=after, **query)
            events += page["events"]
            after = page["cursor"]
            if not page["more"]:
                return events, after


def trac(*arguments):
    done = subprocess.run([os.environ["TRAC"], "--json", *arguments], check=True,
                          stdout=subprocess.PIPE)
    return json.loads(done.stdout or "null")


def new_client(name, scopes):
    return Client(trac("token", "add", name, "--scope", scopes)["token"])


def received(serial, **fields):
    return {"kind": "received", "serial": serial, "maker": "HP", "origin": "external",
            "donor_type": "company", **fields}


def validate_files(paths):
    saved = []
    for path in paths:
        with open(path, "rb") as file:
            saved.append((file.readline().decode().split()[:4], file.read()))
    description = Description(next(json.loads(body) for (_, path, status, _), body in saved
                                   if (path, status) == ("/openapi.json", "200")))
    for (method, path, status, media_type), body in saved:
        description.check(method, path, int(status), media_type.rstrip(";"), body)


if __name__ == "__main__":
    validate_files(sys.argv[1:])
