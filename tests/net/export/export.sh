#!/usr/bin/env bash
# trac export: many devices or events, as JSON lines, CSV, a workbook and the table of a partner.
# area: export
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

DONOR=21310395500018
# event NAME KIND SERIAL DAY FIELD=VALUE...
event() {
	trac "$1" record --quiet --kind "$2" "serial=$3" maker=HP "date=2026-$4" "${@:5}"
}
exported() { trac alpha export "$@" 2>"$WORK/err" || fail "export $*: $(cat "$WORK/err")"; }
# export_fails TEXT ARGUMENT...
export_fails() {
	local text=$1
	shift
	if trac alpha export "$@" >"$WORK/out" 2>&1; then fail "not export_fails: export $*"; fi
	grep -qF -- "$text" "$WORK/out" || fail "export $*: $(cat "$WORK/out")"
}
# is WHAT WANTED GOT
is() { [ "$2" = "$3" ] || fail "$1: \"$3\", not \"$2\""; }

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
make_node workshop beta --commune 31555
start beta

for n in 1 2 3; do
	event alpha received 0012345$n 03-0$n origin=external donor_type=local_authority \
		donor=$DONOR device_type=laptop lot=MAIRIE-$((n % 2)) operator=bench-2
	event alpha identified 0012345$n 03-10 device_type=laptop brand=HP model="=Elite \"8$n\"" \
		memory_bytes=8589934592 medium.serial=S4EUNX0M71$n medium.type=ssd
done
event alpha audited 00123451 03-11 decision=reuse
event alpha audited 00123452 03-11 decision=weee
event alpha data_erased 00123451 03-12 medium.serial=S4EUNX0M711 medium.type=ssd level=purge \
	technique=ata_secure_erase tool=nwipe verification=full result=success
event alpha made_available 00123451 04-07 mode=donation recipient_type=final_user \
	public=low_income department=31 prescriber_type=ccas priority_district=yes
event beta received 5CD9999999 04-02 origin=external donor_type=company device_type=desktop

say "JSON lines have the shapes of trac show"
wait_for 30 "the authority has the hand-over" json_matches '.devices[0].state == "distributed"' \
	trac authority show --json 00123451
trac authority show --json 00123451 >"$WORK/show" # It lacks the price, like an export.
exported devices --donor "213 103 955 00018" --as json >"$WORK/lines"
/usr/bin/python3 - "$WORK/show" "$WORK/lines" <<'PY'
import json, sys
shown = json.load(open(sys.argv[1]))["devices"][0]
lines = [json.loads(line) for line in open(sys.argv[2])]
assert len(lines) == 3, len(lines)
one = next(d for d in lines if d["identifiers"][0]["value"] == "00123451")
assert one.keys() == shown.keys()
assert one["verdicts"] == shown["verdicts"] and one["state"] == "distributed"
for event in one["events"]:
    assert event["operator"] is None
gone = next(e for e in one["events"] if e["kind"] == "made_available")
assert gone["body"] == {"recipient_type": "final_user"}, gone
PY

say "by lot, month and member; all that is known when nothing is chosen"
count() { exported "$@" | wc -l; }
is "a lot" 2 "$(count devices --lot mairie-1)"
has_all_devices() { [ "$(count devices)" = 4 ]; }
wait_for 30 "alpha knows the device of beta" has_all_devices
is "April" 2 "$(count devices --from 2026-04)"
is "events of April" 2 "$(count events --from 04/2026 --to 2026-04)"
is "a member" 3 "$(count devices --member alpha)"
is "another one" 1 "$(count devices --member beta)"
export_fails 'knows no device that matches' devices --member beta --lot MAIRIE-1
export_fails 'knows no device that matches' devices --from 2025-01 --to 2025-02

say "the table of a partner: exactly his titles, our values in his words"
printf '%s\r\n' '"N° de série";Marque;RAM (Go);"Disque
effacé le";Décision;Atelier' \
	'serial;maker;identified.memory_bytes/Go;data_erased.time:date;audited.decision;=Nord' \
	';;;;reuse=Réemploi|weee=DEEE;' >"$WORK/partner.csv"
exported devices --donor $DONOR --as "$WORK/partner.csv" -o "$WORK/audit.csv" >"$WORK/out"
grep -q 'audit.csv: written' "$WORK/out" || fail "not told: $(cat "$WORK/out")"
cmp <(head -n 2 "$WORK/partner.csv" | head -c -0) <(head -n 2 "$WORK/audit.csv") ||
	fail "other titles: $(cat "$WORK/audit.csv")"
grep -qF '"00123451";"HP";"8";"2026-03-12";"Réemploi";"Nord"' "$WORK/audit.csv" ||
	fail "$(cat "$WORK/audit.csv")"
grep -qF '"00123452";"HP";"8";"";"DEEE";"Nord"' "$WORK/audit.csv" || fail "$(cat "$WORK/audit.csv")"
mkdir -p "$WORK/alpha/export"
cp "$WORK/partner.csv" "$WORK/alpha/export/nord.csv"
exported devices --donor $DONOR --as nord | cmp - "$WORK/audit.csv"

say "what a template asks for exists, or the nearest is named"
template() { printf 'A,B\nserial,%s\n%s' "$1" "${2-}" >"$WORK/wrong.csv"; }
template graded.grad
export_fails 'closest name is "graded.grade"' devices --as "$WORK/wrong.csv"
template auditd.decision
export_fails 'closest name is "audited.decision"' devices --as "$WORK/wrong.csv"
template received.operator
export_fails 'is personal data' devices --as "$WORK/wrong.csv"
template memory_bytes/TB
export_fails 'unknown suffix' devices --as "$WORK/wrong.csv"
template audited.decision ',oui'
export_fails 'not a list of translations' devices --as "$WORK/wrong.csv"
printf 'A,B\n' >"$WORK/wrong.csv"
export_fails 'has no second line' devices --as "$WORK/wrong.csv"
export_fails 'no such format or template' devices --as lacolecte
[ ! -e "$WORK/alpha/export/wrong.csv.part" ] || fail "a part is left"

say "text stays text: in CSV no formula, in a workbook zeros in front"
exported devices --lot MAIRIE-1 --as csv | grep -qF "\"'=Elite \"\"81\"\"\"" || fail "a formula"
exported devices --donor $DONOR -o "$WORK/all.xlsx" >/dev/null
unzip -p "$WORK/all.xlsx" xl/sharedStrings.xml >"$WORK/strings"
grep -q '<t>00123451</t>' "$WORK/strings" || fail "a serial is no text: $(cat "$WORK/strings")"
grep -q '<t>=Elite "81"</t>' "$WORK/strings" || fail "a model is no text: $(cat "$WORK/strings")"
unzip -p "$WORK/all.xlsx" xl/worksheets/sheet1.xml | grep -q '<v>8</v>' || fail "memory is no number"
LANGUAGE=fr exported events --donor $DONOR --as csv >"$WORK/out"
grep -q 'Événement' "$WORK/out" || fail "not French: $(cat "$WORK/out")"

say "EPCIS 2.0: the life of devices, by GS1's schema where that is at hand"
id=$(trac alpha export events --donor $DONOR | grep '"kind":"audited"' | grep 00123452 |
	sed 's/.*"id":"\([^"]*\)".*/\1/')
trac alpha record --quiet corrected serial=00123452 maker=HP target="$id" reason=did_not_occur
event alpha identified 00123451 04-01 device_type=laptop brand=HP model=EliteBook \
	label=8K3M-2TQX scope=alpha
exported events --donor $DONOR --as epcis -o "$WORK/life.jsonld" >/dev/null
/usr/bin/python3 - "$WORK/life.jsonld" \
	../shared/data/third-party/epcis/EPCIS-JSON-Schema.json <<'PY'
import json, os, sys
document = json.load(open(sys.argv[1]))
events = document["epcisBody"]["eventList"]
assert len(events) == 11, len(events)
assert all(e["eventID"].startswith("urn:uuid:") and len(e["epcList"]) == 1 for e in events)
assert sum(e["action"] == "ADD" for e in events) == 3
wrong = [e for e in events if "errorDeclaration" in e]
assert [e["errorDeclaration"]["reason"] for e in wrong] == ["did_not_occur"], wrong
text = json.dumps(document)
assert "0012345" not in text and "S4EUNX0M71" not in text and "low_income" not in text
assert "https://fne.example/d/8K3M2TQX" in text, text
try:
    import jsonschema
    schema = json.load(open(sys.argv[2]))
except (ImportError, OSError):
    print("missing: the EPCIS schema in ../shared, or jsonschema")
else:
    jsonschema.Draft7Validator(schema).validate(document)
PY
export_fails 'EPCIS describes events' devices --as epcis

say "a wipe that failed its verification has erased nothing"
event alpha data_erased 00123453 03-14 medium.serial=S4EUNX0M713 medium.type=ssd level=purge \
	technique=ata_secure_erase tool=nwipe verification=full verification_result=failure \
	result=success
exported events --donor $DONOR --as epcis -o "$WORK/failed.jsonld" >/dev/null
/usr/bin/python3 - "$WORK/failed.jsonld" <<'PY'
import json, sys
events = json.load(open(sys.argv[1]))["epcisBody"]["eventList"]
said = {e["eventTime"][:10]: (e["disposition"], e["persistentDisposition"]["set"][0].split("/")[-1])
        for e in events if "persistentDisposition" in e}
assert said == {"2026-03-12": ("conformant", "data_erased"),
                "2026-03-14": ("non_conformant", "data_left")}, said
PY
exported devices --donor $DONOR --as "$WORK/partner.csv" >"$WORK/out"
grep -qF '"00123453";"HP";"8";"";' "$WORK/out" || fail "a day of an erasure: $(cat "$WORK/out")"

say "the quarter of an éco-organisme: the sums are those of trac indicators"
event alpha refurbished_declared 00123451 03-20
event alpha refurbished_declared 00123453 04-02
event alpha weee_handed_over 00123452 03-25 recipient=830339875 waste_code=160214 weight_grams=1900
quarter=(--from 2026-01 --to 2026-03 --member alpha)
exported reuse "${quarter[@]}" -o "$WORK/quarter.csv" >/dev/null
grep -q 'alpha has no SIRET' "$WORK/err" || fail "nobody is told that the SIRET is missing"
head -n 1 "$WORK/quarter.csv" | cmp - <(head -n 1 conf/data/export/eco-organisme.csv)
trac alpha indicators "${quarter[@]}" --json >"$WORK/figures"
/usr/bin/python3 - "$WORK/quarter.csv" "$WORK/figures" <<'PY'
import csv, json, sys
# as a French Excel opens it: a byte order mark, semicolons, and commas in numbers
rows = list(csv.DictReader(open(sys.argv[1], encoding="utf-8-sig"), delimiter=";"))
figure = {f["id"]: float(f["value"]) for f in json.load(open(sys.argv[2]))["figures"]
          if f["id"] in ("I01", "I02", "I21k")}
for name, id in (("entrees_nb", "I01"), ("reemploi_nb", "I02"), ("deee_kg", "I21k")):
    said = sum(float(r[name].replace(",", ".")) for r in rows)
    assert said == figure[id] > 0, (name, rows, figure)
assert [(r["trimestre"], r["flux_a_convenir"], r["poids"], r["reemploi_kg"]) for r in rows] == [
    ("2026-T1", "ECR", "estime", "1,650")], rows
assert "Boavizta" in rows[0]["source_poids"], rows
PY
export_fails 'cannot write JSON or EPCIS' reuse --as epcis
exported reuse "${quarter[@]}" -o "$WORK/quarter.xlsx" >/dev/null
unzip -p "$WORK/quarter.xlsx" xl/worksheets/sheet1.xml >"$WORK/sheet"
for cell in G2 H2 I2 L2; do
	grep -qE "<c r=\"$cell\"( s=\"[0-9]+\")?><v>" "$WORK/sheet" ||
		fail "the sum in $cell is no number: $(cat "$WORK/sheet")"
done

say "what devices usually weigh is a table of people's own, with who says so"
weights=$WORK/alpha/export/usual-weights.csv
has() { exported reuse "${quarter[@]}" | grep -qF "$1" || fail "no $1: $(exported reuse "${quarter[@]}")"; }
# from a French spreadsheet; what begins later does not hold yet
printf 'type;grammes;depuis;source\r\n%s\r\n%s\r\n' 'laptop;2 050;01/2026;pesés chez nous' \
	'laptop;9000;2026-04;plus tard' >"$weights"
has '"1";"2,050";"estime";"pesés chez nous";"1,900"'
printf 'type,grams,since,source\ntablet,500,2026-01,us\n' >"$weights"
has '"1";"0,000";"incomplet";"";"1,900"'
printf 'type,grams,since,source\nlaptop,2000,2026-01\n' >"$weights"
export_fails 'line 2: expected a device type, its weight' reuse
printf 'type,grams,since,source\nlaptop,heavy,2026-01,us\n' >"$weights"
export_fails 'usual-weights.csv: line 2' reuse
event alpha identified 00123451 03-21 device_type=laptop weight_grams=2140
rm "$weights"
has '"1";"2,140";"pese";"";"1,900"'

check_all
