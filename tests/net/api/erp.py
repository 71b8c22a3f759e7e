"""The steps of erp.sh. usage: erp.py PROGRAMS HOME VKEY"""
import hashlib
import json
import pathlib
import subprocess
import sys
import time
import urllib.parse

from client import new_client, received, trac
from pages import expect, run

VKEY = sys.argv.pop()
MAIRIE = "21310395500018"
LAPTOP, OTHER = {"serial": "5CG7400001", "maker": "HP"}, {"serial": "5CG7400002", "maker": "HP"}
SALE = {"kind": "made_available", "mode": "market_sale", "price_cents": 19900, "department": "31",
        "recipient_type": "final_user", "public": "everyone", "warranty_months": 12}
REPORT = pathlib.Path("tests/vectors/bench/erasure/nwipe033-sda-dodshort.log").read_bytes()

api = new_client("erp", "read,write")
printer = new_client("printer", "documents")
office = new_client("office", "names")


def post(client, path, body, status=200):
    client.send("POST", path, body if isinstance(body, bytes) else json.dumps(body))
    return client.receive(status)


def event(name, status=200):
    return api.get("/events/" + urllib.parse.quote(name, safe=""), status)


def names(name):
    return office.get(f"/events/{name}/names")


def pdf_text(pdf):
    text = subprocess.run(["pdftotext", "-", "-"], input=pdf, check=True, stdout=subprocess.PIPE)
    return " ".join(text.stdout.decode().split())


def post_until_ready(client, path, body):
    """The answer is 503 until the last event is signed and a hub has it."""
    deadline = time.monotonic() + 90
    while True:
        client.send("POST", path, json.dumps(body))
        answer = client.receive(200, 503)
        if client.response.status == 200:
            return answer
        assert time.monotonic() < deadline, answer


def certificate(**body):
    return post_until_ready(printer, "/certificates", body)


def erase(name):
    return post_until_ready(office, "/names/erase", {"name": name})


def wipe(device, **fields):
    return {"kind": "data_erased", **device, "medium": disk(device), "level": "purge",
            "technique": "block_erase", "tool": "nwipe", "verification": "no_verification",
            "result": "success", **fields}


def disk(device):
    return {"serial": "S4EUNX" + device["serial"][-5:], "type": "ssd"}


def arrive(device, **fields):
    api.post([received(device["serial"], donor_type="commune", donor=MAIRIE, **fields),
              {"kind": "identified", **device, "device_type": "laptop", "medium": [disk(device)]}])


def a_report_is_attached_to_its_wipe(shop):
    arrive(LAPTOP, id="FA/2026/1", lot="don Abgrall")
    arrive(OTHER)
    stored = post(api, "/attachments?name=nwipe.log", REPORT)
    assert stored == post(api, "/attachments?name=nwipe.log", REPORT)
    assert stored["sha256"] == hashlib.sha256(REPORT).hexdigest()
    post(api, "/attachments", b"", 422)
    api.post([wipe(LAPTOP, id="W-1", attachment=stored["attachment"]), wipe(OTHER, id="W-2")])
    assert event("W-1")["attachments"][0]["media_type"] == "text/plain"
    trac("attach", "--get", stored["sha256"], shop.work + "/report")
    assert pathlib.Path(shop.work, "report").read_bytes() == REPORT
    expect("For 1 erased device, the workshop declared the wipe",
           pdf_text(certificate(donor=MAIRIE, language="en")))
    api.post([wipe(OTHER, id="W-3", attachment=stored["attachment"]),
              {"kind": "corrected", **OTHER, "target": "W-2", "replacement": "W-3",
               "reason": "incorrect_data"}])
    assert "declared the wipe" not in pdf_text(certificate(donor=MAIRIE, language="en"))


def an_event_is_found_by_its_id(shop):
    found = event("FA/2026/1")
    assert found["id"] in [e["id"] for e in api.get("/events")["events"]]
    assert (found["reference"], found["kind"]) == ("alpha/0", "received")
    assert "Abgrall" not in str(found)
    assert event(found["id"])["reference"] == event("alpha/0")["reference"] == "alpha/0"
    assert (event("W-2")["corrected"], event("W-3")["corrected"]) == (True, False)
    api.post({"kind": "training_given", "id": "T-1", "people": 1, "minutes": 60,
              "type": "first_steps", "frame": "at_delivery"})
    assert event("T-1")["kind"] == "training_given"
    for unknown in "W-9", "FA/2026/9", "alpha/999", "/", LAPTOP["serial"], "0" * 32, "a/" * 500:
        event(unknown, 404)


def a_sale_is_corrected_in_strict_mode(shop):
    device = {"serial": "5CG7400009", "maker": "HP"}
    sale = {"kind": "made_available", **device, "mode": "market_sale", "department": "31",
            "recipient_type": "final_user", "public": "everyone"}
    api.post([received(device["serial"]), wipe(device), {**sale, "id": "C-1", "price_cents": 249}])
    api.post([{**sale, "id": "C-2", "price_cents": 199},
              {"kind": "corrected", "target": "C-1", "replacement": "C-2",
               "reason": "incorrect_data"}], query="?strict=true")
    post(api, "/events?strict=true", {**sale, "price_cents": 99}, 422)


def documents_are_those_of_the_commands(shop):
    pdf = certificate(donor=MAIRIE, name="Mairie de Muret", annex=True, lot=None)
    expect("Mairie de Muret", pdf_text(pdf))
    expect("effac", pdf_text(pdf))
    pathlib.Path(shop.work, "certificate.pdf").write_bytes(pdf)
    trac("verify", shop.work + "/certificate.pdf", "--authority", VKEY)
    assert OTHER["serial"] not in pdf_text(certificate(lot="don Abgrall"))
    assert "this node" in post(printer, "/certificates", {"lot": "nothing"}, 404)["detail"]
    note = pdf_text(post(printer, "/delivery-notes", {
        "devices": [LAPTOP["serial"], OTHER["serial"]], "to": "Aline Cherif", "warranty": 6}))
    for text in "Bon de livraison", "Aline Cherif", LAPTOP["serial"], OTHER["serial"], "6 mois":
        expect(text, note)
    post(printer, "/delivery-notes", {"devices": ["5CG7499999"]}, 404)
    expect(LAPTOP["serial"], pdf_text(post(printer, "/labels", {"devices": [LAPTOP["serial"]]})))
    labels = pdf_text(post(printer, "/labels", {"count": 3, "sheet": 24}))
    assert len({word for word in labels.split() if "-" in word}) == 3, labels
    zpl = post(printer, "/labels", {"count": 2, "roll": "62x29", "format": "zpl"})
    assert zpl.count(b"^XA") == 2


def a_body_cannot_name_a_file(shop):
    for path, field, value in [
            ("/certificates", "out", shop.work), ("/certificates", "logo", "logo.png"),
            ("/certificates", "devices", "list.csv"), ("/certificates", "year", "2026"),
            ("/certificates", "donor", None), ("/certificates", "annex", 1),
            ("/delivery-notes", "pdf", "a.pdf"), ("/delivery-notes", "devices", "list.csv"),
            ("/delivery-notes", "devices", [7]), ("/delivery-notes", "to", "a\nb"),
            ("/delivery-notes", "language", "de"), ("/delivery-notes", "lot", "x" * 256),
            ("/labels", "zpl", "a.zpl"), ("/labels", "format", "svg"), ("/labels", "count", 0)]:
        good = {"donor": MAIRIE} if path == "/certificates" else {"devices": [LAPTOP["serial"]]}
        assert post(printer, path, {**good, field: value}, 400)["field"] == field, printer.raw
    for body in b"", b"[]", b"{}", b'{"count": 1, "sheet": 30}', b'{"count": 1, "format": "zpl"}':
        post(printer, "/labels", body, 400)


def each_scope_opens_only_its_routes(shop):
    for client in api, office:
        for path in "/certificates", "/delivery-notes", "/labels":
            post(client, path, {}, 403)
    for client in api, printer:
        client.get("/events/W-1/names", 403)
        post(client, "/names/erase", {"name": "Abgrall"}, 403)
    for client in printer, office:
        client.get("/events/W-1", 403)
        post(client, "/attachments", REPORT, 403)


def last_event(serial):
    return api.get("/devices/" + serial)["devices"][0]["events"][-1]["id"]


def names_are_read_and_erased(shop):
    api.post([received("5CG7400003", id="R-3", donor_type="individual", donor="Zoe Quelennec"),
              received("5CG7400004", id="R-4", donor="Cabinet Abgrall"),
              dict(SALE, **LAPTOP, id="S-1", person="Aline Cherif")])
    assert shop.act("5CG7400005", "received", origin="external", donor_type="individual",
                    device_type="screen", maker="HP", person="Karim Benali") == ""
    at_bench = last_event("5CG7400005")
    refusal = shop.act("5CG7400005", "sold", price_cents="80", department="31", public="everyone",
                       recipient_type="final_user", person="Yann Morvan")
    assert not refusal, refusal
    sold_at_bench = last_event("5CG7400005")
    assert names("W-1") == {"donor": None, "recipient": None}
    assert names("alpha/0") == {"donor": "Mairie de Muret", "recipient": None}
    office.get("/events/W-9/names", 404)
    people = [("R-3", "donor", "Zoe Quelennec"), ("R-4", "donor", "Cabinet Abgrall"),
              (at_bench, "donor", "Karim Benali"), ("S-1", "recipient", "Aline Cherif"),
              (sold_at_bench, "recipient", "Yann Morvan")]
    for reference, role, name in people:
        assert names(reference)[role] == name, (name, office.raw)
        erase(name)
        assert names(reference)[role] is None, (name, office.raw)
        post(office, "/names/erase", {"name": name}, 404)
    assert trac("privacy", "person", "Quelennec")["matches"] == 0
    post(office, "/names/erase", {}, 400)


def namesakes_are_spared(shop):
    buyers = ["Marie Martin", "Mme Marie MARTIN", "Anne-Marie Martin", "marie martin dubois"]
    for n, buyer in enumerate(buyers):
        api.post([received(f"5CG741000{n}"),
                  dict(SALE, serial=f"5CG741000{n}", maker="HP", id=f"N-{n}", person=buyer)])
    trac("note", "5CG7410000", "Rappeler Marie Martin demain")
    trac("note", "5CG7410001", "vendu à Jeanne Marie Martin")

    def recipients():
        return [names(f"N-{n}")["recipient"] for n in range(len(buyers))]

    longer = post(office, "/names/erase", {"name": "Marie Martin"}, 409)["longer_names"]
    assert sorted(longer) == sorted(buyers[2:] + ["vendu à Jeanne Marie Martin"]), longer
    post(office, "/names/erase", {"name": "Marie Martin", "confirm": longer[1:]}, 409)
    preview = post(office, "/names/erase", {"name": "Marie Martin", "dry_run": True})["would_erase"]
    assert [r["name"] for r in preview["recipients"]] == buyers == recipients(), preview
    for reference, status in [(preview["recipients"][0]["event"], 200), ("N-0", 404)]:
        office.send("DELETE", f"/events/{reference}/recipient", "")
        office.receive(status)
    assert recipients() == [None] + buyers[1:]
    post_until_ready(office, "/names/erase", {"name": "Marie Martin", "confirm": longer})
    assert recipients() == [None] * len(buyers)


def a_redacted_event_keeps_its_id(shop):
    api.post({"kind": "stocked", "id": "L-1", "serial": "5CG7400003", "maker": "HP",
              "place": "shop", "label": "PC-Kerbrat"}, query="?no_names=true")
    assert "KERBRAT" in str(event("L-1")).upper()
    assert erase("Kerbrat")["erased"]["texts"]
    deadline = time.monotonic() + 90
    while not event("L-1")["redacted"]:
        assert time.monotonic() < deadline, "the hub has not approved the redaction"
        time.sleep(0.1)
    assert "KERBRAT" not in str(event("L-1")).upper()


def a_name_is_found_before_the_hub_has_its_event(shop):
    for name in "Guivarch", "Rouxel", "Lefebvre", "Diallo", "Lemoine":
        api.post({"kind": "stocked", "serial": "5CG7400004", "maker": "HP", "place": "shop",
                  "label": "PC-" + name}, query="?no_names=true")
        assert erase(name)["erased"]["texts"]


run(a_report_is_attached_to_its_wipe, an_event_is_found_by_its_id,
    documents_are_those_of_the_commands, a_body_cannot_name_a_file,
    each_scope_opens_only_its_routes, names_are_read_and_erased, a_redacted_event_keeps_its_id,
    a_name_is_found_before_the_hub_has_its_event, a_sale_is_corrected_in_strict_mode,
    namesakes_are_spared)
