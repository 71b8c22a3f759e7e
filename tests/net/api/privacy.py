"""The steps of privacy.sh."""
import json

from client import new_client, received, trac

api = new_client("erp", "read,write")
NAMES = ["Quelennec", "Morvan", "Fatoumata", "Benali", "Cherif", "Lefebvre", "Abgrall", "Rouxel"]
# The log of a new network contains these, and so does a bundle.
HOUSEHOLD = ["low_income", "priority_district", "prescriber_type", '"department":"56"']
KEPT, SOLD = {"serial": "5CG7200001", "maker": "HP"}, {"serial": "5CG7200002", "maker": "HP"}

api.post([
    received(KEPT["serial"], donor_type="individual", donor="Zoe Quelennec", lot="don Morvan",
             model="EliteBook de Fatoumata", operator="Karim Benali"),
    received(SOLD["serial"], donor="Cabinet Abgrall"),
    {"kind": "received", "asset_tag": "PC-ROUXEL-17", "scope": "21310395500018",
     "origin": "external", "donor_type": "company"},
    {"kind": "identified", **SOLD, "device_type": "laptop",
     "medium": [{"serial": "S4EUNX0M900", "type": "ssd"}]},
    {"kind": "need_requested", "need": "2026-17", "device_type": "laptop", "public": "low_income"},
    {"kind": "made_available", **SOLD, "mode": "solidarity_sale", "price_cents": 5000,
     "recipient_type": "final_user", "public": "low_income", "department": "56",
     "priority_district": True, "prescriber_type": "ccas", "person": "Aline Cherif"},
])
trac("note", KEPT["serial"], "call Mrs Lefebvre")

local = json.dumps([trac("show", KEPT["serial"]), trac("show", SOLD["serial"]), trac("stock"),
                    trac("people"), trac("household", SOLD["serial"])]).lower()
for text in NAMES + HOUSEHOLD[:3]:
    assert text.lower() in local, f"the workshop itself does not see {text}"

requests = [("/devices", {}), ("/devices", {"lot": "don Morvan"}), ("/alarms", {}),
            ("/events", {}), ("/indicators", {}), ("/indicators", {"by": "party", "limit": 1000}),
            ("/openapi.json", {}), ("/requests", {})]
requests += [(f"/events/alpha/{i}", {}) for i in range(6)]
for device in KEPT["serial"], SOLD["serial"], "S4EUNX0M900", *(f"alpha/{i}" for i in range(6)):
    requests += [(f"/devices/{device}", {}), (f"/devices/{device}/bundle", {})]
for path, query in requests:
    answer = api.get(path, **query)
    is_of_events = not path.endswith(("bundle", "indicators", ".json"))
    assert not is_of_events or any(
        answer.get(k) for k in ("devices", "alarms", "events", "other", "requests", "kind"))
    for text in NAMES + (HOUSEHOLD if is_of_events else []):
        assert text.lower().encode() not in api.raw.lower(), f"{path} reveals {text}: {api.raw}"

asked = {path for path, _ in requests}
for path, operations in api.description.document["paths"].items():
    assert "get" not in operations or not any(
        "read" in s.get("bearer", []) for s in operations["get"]["security"]
    ) or path.format(identifier=KEPT["serial"], id="alpha/0") in asked, f"{path} is not tested"

print("the price of a sale is not returned")
for events in api.get("/events")["events"], api.get("/devices/5CG7200002")["devices"][0]["events"]:
    assert not {"price_cents", "mode"} & set(events[-1]["body"]), events[-1]

print("a program finds a device by its own inventory number")
assert api.get("/devices/PC-ROUXEL-17")["devices"][0]["events"][0]["reference"] == "alpha/2"
