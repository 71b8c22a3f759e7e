"""The steps of routes.sh. usage: routes.py WORK VKEY"""
import datetime
import json
import re
import shlex
import sys

import jsonschema
from client import new_client, received, trac

work, vkey = sys.argv[1:]
api = new_client("erp", "read,write,names")
document = api.description.document


def size():
    return trac("status")["own_size"]


def pages(path, key, **query):
    page = api.get(path, **query)
    yield from page[key]
    while page["next"]:
        page = api.get(path, after=page["next"], **query)
        yield from page[key]


def post_request(status, **fields):
    api.send("POST", "/requests", json.dumps({"prescriber": "CCAS", "reference": "17", **fields}))
    return api.receive(status)


print("the document is consistent")
for schema in document["components"]["schemas"].values():
    jsonschema.Draft202012Validator.check_schema(schema)
for section, name in re.findall(r'"#/components/(\w+)/(\w+)"', json.dumps(document)):
    assert name in document["components"][section], name

print("arrays, JSON lines, single objects and chunked bodies are recorded")
first = received("5CG7000001", id="ERP-2026-000123", lot="2026-12")
assert api.post(first)["events"][0]["reference"] == "alpha/0"
assert api.post([received("5CG7000002"), received("5CG7000003")])["recorded"] == 2
lines = [json.dumps(received(f"5CG70001{i:02}")).encode() + b"\r\n" for i in range(25)]
assert api.post(b"\xef\xbb\xbf" + b"".join(lines[:5]))["recorded"] == 5
assert api.post(iter(lines[5:]))["recorded"] == 20
assert api.post([])["recorded"] == 0

print("a retry is a repeat, and a reused id a conflict")
assert api.post(first)["repeated"] == 1
problem = api.post([received("5CG7000004"), dict(first, serial="5CG7000005"),
                    received("5CG7000006")], 409)
assert (problem["index"], problem["field"], problem["recorded"]) == (1, "id", 0), problem
api.get("/devices/5CG7000004", 404)
api.get("/devices/5CG7000005", 404)
api.get("/devices/5CG7000006", 404)

print("if an event is invalid, none is recorded, and each error names its field")
before = size()
wrong = [("donor_type", "martian"), ("date", "soon"), ("colour", "red"), ("modle", "T480"),
         ("kind", "teleported"), ("kind", None), ("origin", "Mars"), ("commune", "1"),
         ("attachment", work + "/alpha/tracd.conf"), ("id", "x" * 500), ("model", 1.5)]
problem = api.post([received("5CG7000007")] + [
    received("5CG7000008", **{name: value}) for name, value in wrong], 422)
found = [(e["index"], e.get("field")) for e in problem["errors"]]
assert found == [(i + 1, name) for i, (name, _) in enumerate(wrong)], problem
for body in [b"", b"hello", b"[1]", lines[0][:-5], b"[" + lines[0], b"[" + lines[0] + b",]"]:
    api.post(body, 400)
api.post(b'{"kind": "received", }', 422)
assert api.post(received("5CG7000007"), query="?dry_run=true")["recorded"] == 0
assert size() == before

print("a lookup is the JSON of trac show, and its bundle verifies offline")
# Until the last event is signed, a new checkpoint can change the proofs between two requests.
while trac("status")["unpublished"]:
    pass
shown, got = trac("show", "5CG7000001"), api.get("/devices/5CG7000001")
assert set(shown) - set(got) == {"notes"}
assert got["devices"] == shown["devices"]
assert api.get("/devices/alpha%2F0")["devices"] == api.get("/devices/alpha/0")["devices"]
api.get("/devices/5CG7000005/bundle", 404)
assert api.get("/devices/" + "7" * 200, 400)["field"] == "identifier"
with open(work + "/bundle", "wb") as file:
    file.write(api.get("/devices/5CG7000001/bundle"))
assert trac("verify", work + "/bundle", "--authority", vkey)["proved"] == 1

print("lists have filters, and paging skips nothing when a device leaves")
stock = {row["device"] for row in trac("stock")["devices"]}
seen = []
for row in pages("/devices", "devices", limit=4):
    seen.append(row["device"])
    api.post({"kind": "lost", "serial": row["device"], "maker": "HP", "nature": "theft"}
             if len(seen) in (2, 3) else [])
assert len(stock) == 28 and sorted(seen) == sorted(stock)
assert [row["device"] for row in pages("/devices", "devices", lot="2026-12")] == ["5CG7000001"]
assert api.get("/devices", stage="stocked")["devices"] == api.get("/devices", older=1)["devices"]
for i in range(3):
    device = {"serial": f"5CG700020{i}", "maker": "HP"}
    api.post([received(device["serial"]),
              {"kind": "identified", **device, "device_type": "laptop",
               "medium": [{"serial": f"S4EUNX0M80{i}", "type": "ssd"}]}])
assert api.get("/devices", with_data="true")["found"] == 3
api.post([{"kind": "made_available", "serial": f"5CG700020{i}", "maker": "HP", "mode": "donation",
           "recipient_type": "final_user", "public": "everyone", "department": "31"}
          for i in range(3)])
alarms = list(pages("/alarms", "alarms", limit=2, author="alpha", alarm="left"))
assert sorted(map(str, alarms)) == sorted(map(str, trac("alarms")["alarms"])) and len(alarms) == 5
assert api.get("/alarms", author="beta")["alarms"] == []
assert list(pages("/indicators", "figures", limit=20, member="alpha")) \
    == trac("indicators", "--member", "alpha")["figures"]
assert api.get("/indicators", id="I01", by="month", member="alpha")["figures"][0]["groups"]
for path, name, value in [
        ("/devices", "stage", "flying"), ("/devices", "limit", "0"), ("/devices", "after", "x"),
        ("/devices", "with_data", "1"), ("/alarms", "alarm", "x"), ("/alarms", "colour", "red"),
        ("/indicators", "from", "soon"), ("/indicators", "id", "I99"), ("/indicators", "by", "x"),
        ("/indicators", "publish", work), ("/events", "after", "c1"), ("/events", "wait", "-1")]:
    other = {"member": "alpha"} if path == "/indicators" else {}
    assert api.get(path, 400, **other, **{name: value})["field"] == name, api.raw
# Only the rows are compared, because an answer also has the second in which it was computed.
for path, rows, other in [("/devices", "devices", {}),
                          ("/indicators", "figures", {"id": "I01", "member": "alpha"})]:
    for short, first, last in [({"year": "2001"}, "2001-01-01", "2001-12-31"),
                               ({"month": "2001-02"}, "2001-02", "28/02/2001")]:
        found = api.get(path, **other, **short)[rows]
        assert found != api.get(path, **other)[rows]
        assert found == api.get(path, **other, **{"from": first, "to": last})[rows], api.raw
    assert api.get(path, 400, **other, year="2001", month="2001-02")["field"] == "year", api.raw
for name in "year", "month", "to", "region", "department", "origin", "destination", "member":
    assert api.get("/indicators", 400, id="I01", **{name: "99"})["field"] == name, api.raw

print("an event of each kind fits its schemas, both as it is stored and as it is sent")
cursor = api.get("/events", after="now")["cursor"]
with open("conf/data/examples.tsv") as file:
    for kind, words in (line.split("\t") for line in file if line[0] != "#"):
        if kind == "reserved":
            words += f" expires_on={datetime.date.today() + datetime.timedelta(days=14)}"
        if kind == "received":
            words += " id=0198f6a2c4007a10b1c2d3e4f5061728"  # the target of the last example
        trac("record", kind, *shlex.split(words), "confirm=already_gone,unknown_recipient")
events, _ = api.follow(cursor)
kinds = document["components"]["schemas"]["NewEvent"]["discriminator"]["mapping"]
assert {event["kind"] for event in events} == set(kinds)
hidden = {"need_requested", "reserved", "made_available"}  # returned without required fields
for event in (e for e in events if e["kind"] not in hidden):
    again = {"kind": event["kind"], "lot": "2026-12", **event["body"]}
    again.update({i["kind"]: i["value"] for i in event["identifiers"]})
    api.description.validate({"$ref": "#/components/schemas/NewEvent"}, again)
    api.send("POST", "/events?dry_run=true", json.dumps(again))
    answer = api.receive(200, 422)  # A valid event may contradict the history by now.
    assert "errors" not in answer or "not recorded" in answer["detail"], answer
for event in received("5CG7000009", donor_type="martian"), {"kind": "graded", "serial": "5CG7"}:
    try:
        api.description.validate({"$ref": "#/components/schemas/NewEvent"}, event)
    except jsonschema.ValidationError:
        continue
    sys.exit(f"the schema accepts {event}")

print("a known reference is accepted only for the same request")
for is_new in True, False:
    assert post_request(200, device_type="smartphone", person="Aline Durand")["new"] == is_new
post_request(409, device_type="smartphone", person="Paul Petit")
post_request(409, device_type="laptop", person="Aline Durand")
