#!/usr/bin/env bash
# The IT department of a donor and its auditor: 120 rows of a GLPI export are announced, some of
# them mistyped, doubled, much alike or without a serial, and not all devices come. Certificate and
# trac lot tell one end of each; GLPI gets it back, by its interface and by the files for its import
# plugin; and page 1 of the certificate says all that went wrong.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris COLUMNS=100
unset http_proxy https_proxy

DONOR=21310395500018
make_authority
make_node workshop alpha --title 'Atelier Garonne' --structure 73282932000074 --commune 31555
printf 'public_url = "https://hub.example"\n' >>"$WORK/alpha/tracd.conf"
start alpha
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }

say "an export of GLPI: two serials are mistyped, four look alike, one is there twice, two rows have none"
/usr/bin/python3 - "$WORK" <<'PY'
import json, sys
work = sys.argv[1]
serial = {n: f"5CG93{n:05}" for n in range(1, 121)}
serial[60], serial[61] = "5CG9301B10", "5CG9301810"
serial[62], serial[63] = "5CG9302S20", "5CG9302520"
listed = dict(serial)
listed[11] = "5CG93OOO11"            # letters for zeros
listed[12] = "5CG9344412"            # nothing alike, but the number on its sticker
listed[20] = serial[19]              # entered twice
listed[40], listed[41] = "", "To Be Filled By O.E.M."
with open(f"{work}/glpi-export.csv", "w", encoding="utf-8") as out:
    print('"Nom";"Entité";"Fabricant";"Numéro de série";"Numéro d\'inventaire";"Type";"Modèle";', file=out)
    for n, own in listed.items():
        print(f'"PC-{n}";"Racine > Mairie";"HP";"{own}";"INV-{n:04}";"Portable";"EliteBook 840";', file=out)
# from 1001 on: the plugin takes the number 24 for "not found"
json.dump({"Computer": [{"id": 1000 + n, "serial": own, "otherserial": f"INV-{n:04}", "states_id": 3,
                         "entities_id": n % 3, "comment": "bureau"} for n, own in listed.items()],
           "State": [{"id": 10 + k, "name": name, "completename": name}
                     for k, name in enumerate(["Donné", "DEEE", "Chez le reconditionneur"])]},
          open(f"{work}/glpi.json", "w"))

# 20 is no device, 30, 31 and 61 never come
wipe = {"level": "purge", "technique": "block_erase", "result": "success"}
with open(f"{work}/events", "w", encoding="utf-8") as out:
    def event(kind, n, day, **fields):
        name = ({"asset_tag": f"INV-{n:04}", "scope": "21310395500018"} if n in (40, 41) else
                {"serial": serial[n], "maker": "HP"})
        print(json.dumps({"kind": kind, "date": day, **name, **fields}), file=out)
    for n in serial:
        if n in (20, 30, 31, 61):
            continue
        more = {"asset_tag": "INV-0012", "scope": "21310395500018"} if n == 12 else {}
        event("received", n, "2026-03-05", origin="external", donor_type="local_authority",
              donor="21310395500018", device_type="laptop", **more)
        event("data_erased", n, "2026-03-06", **{"medium.serial": f"S4EUNX{n:06}", "medium.type": "ssd",
              "tool": "nwipe", "verification": "full", **wipe,
              **({"level": "clear", "technique": "overwrite"} if n in (12, 50) else {}),
              **({"result": "failure"} if n == 51 else {})})
        if n == 52:
            event("lost", n, "2026-03-20", nature="theft")
        elif n == 53:
            event("weee_handed_over", n, "2026-03-12", recipient="830339875", waste_code="160214",
                  weight_grams=1900, consignment_note="BSD-20260312-ABCDEFGHJ")
        elif n != 51:
            event("made_available", n, "2026-04-14", mode="donation", recipient_type="final_user",
                  public="low_income", department="31")
PY
printf 'kind=don_annonce\ndonor_type=local_authority\n' >"$WORK/will.map"
if trac alpha import "$WORK/glpi-export.csv" --donor $DONOR --map "$WORK/will.map" --date 2026-03-01 \
	--sensitivity personal_data >"$WORK/out" 2>&1
then fail "nobody is asked about a serial that is there twice"; fi
told 'recorded: 119'
told 'line 20 has the serial 5CG9300019, too, with another inventory number'
trac alpha review --accept 1 >"$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha record --quiet - <"$WORK/events"

say "page 1 of the certificate says all that went wrong, and what an auditor asks for"
settled() {
	trac alpha proof --donor $DONOR --year 2026 --glpi --out "$WORK/proof" >"$WORK/out" 2>&1
}
wait_for 30 "a signed checkpoint" settled
pdftotext -raw "$WORK/proof/proof-$DONOR-2026.pdf" - | sed 's/\xc2\xa0/ /g' >"$WORK/all"
sed '/\f/,$d' "$WORK/all" >"$WORK/page"
has() { grep -qF -- "$1" <(tr -s ' \n' ' ' <"$WORK/page") || fail "no \"$1\" in: $(head -n 90 "$WORK/page")"; }
has '116 devices arrived of 119 announced'
has 'sensitivity level "personal data"'
has '3 announced, but not arrived 5CG9300030 (INV-0030), 5CG9300031 (INV-0031),'
has '5CG9301810 (INV-0061)'
has 's lists is a duplicate; each device counts once'
has '1 with several inventory numbers 5CG9300019 (INV-0019, INV-0020)'
has '5CG9300011 (INV-0011, announced as 5CG93OOO11), 5CG9300012 (INV-0012, announced as 5CG9344412)'
has 'than required 5CG9300012 (INV-0012, disk S4EUNX000012 had only a basic wipe,'
has 'but a purge is required)'
has '5CG9300050 (INV-0050, disk'
has 'failed erasure 5CG9300051 (INV-0051, disk S4EUNX000051)'
has 'lost or stolen 5CG9300052 (INV-0052)'
has 'Atelier Garonne SIRET 732 829 320 00074'
cp "$WORK/all" "$WORK/page"
has '1.9 kg as waste. Devices weighed: 1; estimated: 113'
has 'About 6,200 kg of CO2e avoided by 113 devices handed over,'
has 'if each replaces a new purchase (DINUM, MiNumEco 2023)'
has 'Drop the PDF on the page https://hub.example/verify'
has 'INV-0012 5CG9300012 laptop HP EliteBook 840'
has 'INV-0019, INV-0020 5CG9300019 laptop HP EliteBook 840'
has 'Estimated weights: laptop 1.65 kg (Boavizta 2023-02, n = 407)'
# each row once, in the order of the inventory
sed '1,/Device by device/d' "$WORK/page" | grep -o 'INV-[0-9]*' >"$WORK/rows"
printf 'INV-%04d\n' {1..120} | cmp - "$WORK/rows" || fail "not each row once: $(uniq -c "$WORK/rows")"
"$BIN/trac" --home "$WORK/none" verify "$WORK/proof/proof-$DONOR-2026.pdf" --authority "$VKEY" >"$WORK/out" ||
	fail "$(cat "$WORK/out")"
told 'This certificate is genuine: its statements about the devices match the signed events'

say "trac lot says the same"
trac alpha lot --donor $DONOR --json >"$WORK/lot"
/usr/bin/python3 - "$WORK/lot" <<'PY' || fail "$(trac alpha lot --donor $DONOR)"
import json, sys
lot = json.load(open(sys.argv[1]))
of = lambda match: sorted(row["announced"]["value"] for row in lot["rows"] if row["match"] == match)
assert lot["promised"] == len(lot["rows"]) == 119, lot["promised"]
assert of("missing") == ["5CG9300030", "5CG9300031", "5CG9301810"], of("missing")
assert of("mismatch") == ["5CG9344412", "5CG93OOO11"], of("mismatch")
assert lot["types"] == [{"type": "laptop", "announced": 119, "received": 116}], lot["types"]
PY

# ids that begin alike would each be looked at for every device: of 1,800 no certificate was made
trac alpha export events --donor $DONOR --as json >"$WORK/events.json"
/usr/bin/python3 - "$WORK/events.json" <<'PY'
import json, sys
ids = [e["id"][:16] for e in map(json.loads, open(sys.argv[1])) if e["kind"] == "made_available"]
assert len(ids) == 113 and len(set(ids)) > 100, len(set(ids))
PY

# ends: each row of GLPI has its true end
cat >"$WORK/ends.py" <<'PY'
import json, sys
pcs = {pc["id"] - 1000: pc for pc in json.load(open(sys.argv[1]))["Computer"]}
assert len(pcs) == 120, len(pcs)
kept = {30: "NOT ARRIVED", 31: "NOT ARRIVED", 61: "NOT ARRIVED", 51: "ERASURE FAILED", 52: "lost or stolen, March 2026"}
kept |= dict.fromkeys((12, 50), "ERASURE BELOW REQUIRED LEVEL")
for n, pc in pcs.items():
    end = kept.get(n) or ("note BSD-20260312-ABCDEFGHJ" if n == 53 else "made available, April 2026")
    assert pc["states_id"] == (3 if n in kept else 11 if n == 53 else 10), pc
    assert pc["comment"].startswith("bureau\ntracd alpha/") and end in pc["comment"], pc
    assert pc["serial"] and pc["otherserial"] == f"INV-{n:04}" or n == 40, pc
assert "WITHOUT A RECORDED WIPE" not in pcs[50]["comment"], pcs[50]
PY

say "by the interface of GLPI each of the 120 rows gets its true end"
cp "$WORK/glpi.json" "$WORK/rest.json"
/usr/bin/python3 tests/lib/glpi.py "$WORK/rest.json" >"$WORK/port" &
PIDS+=($!)
wait_for 10 "the inventory answers" test -s "$WORK/port"
printf 's3cret\n' >"$WORK/token"
"$BIN/trac" --home "$WORK/none" glpi --authority "$VKEY" --url "http://127.0.0.1:$(cat "$WORK/port")" \
	--token-file "$WORK/token" "$WORK/proof/proof-$DONOR-2026.bundle" >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
told 'changed: 120, already up to date: 0'
told 'never arrived (only their comment in GLPI was updated): 5CG9300030, 5CG9300031, 5CG9301810'
/usr/bin/python3 "$WORK/ends.py" "$WORK/rest.json"

say "so it does by the files for GLPI's plugin, imported by the plugin's own classes"
# GLPI_PLUGIN=DIR: github.com/pluginsGLPI/datainjection, which is no part of this project
if [ -e "${GLPI_PLUGIN:-}/inc/commoninjectionlib.class.php" ] && installed php; then
	php tests/lib/glpi_plugin.php "$GLPI_PLUGIN" "$WORK/glpi.json" "$WORK"/proof/*-glpi*.csv ||
		fail "the plugin refuses a file"
	/usr/bin/python3 "$WORK/ends.py" "$WORK/glpi.json"
else
	say "missing: GLPI_PLUGIN or php, so that was not tried"
fi

check_all
