#!/usr/bin/env bash
# GLPI, both ways: a donor's export becomes events, and what became of each device goes back into
# his inventory, as a file and by the REST interface, 50 at a time; a second run changes nothing.
# area: export
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris COLUMNS=100
unset http_proxy https_proxy

DONOR=21310395500018
serial() { printf '5CD83%05d' "$1"; }
make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha

say "an export of GLPI: the name of a group stands before the titles of its dates"
group='Informations financières et administratives - '
{
	printf '"Nom";"Entité";"Statut";"Fabricant";"Numéro de série";"Numéro d'"'"'inventaire";"Type";"Modèle";'
	printf '"Lieu";"%sDate de mise en service";"%sDate de réforme";\n' "$group" "$group"
	for n in {1..60}; do
		printf '"PC-%s";"Racine > Mairie";"Réformé";"HP";"%s";"INV-%04d";"Portable";"EliteBook 840";' \
			"$n" "$(serial "$n")" "$n"
		printf '"Hôtel de ville";"2018-09-03";"2026-02-02";\n'
	done
} >"$WORK/glpi-export.csv"
printf 'kind=received\ndonor_type=local_authority\norigin=external\n' >"$WORK/map"
import=(import "$WORK/glpi-export.csv" --donor "$DONOR" --map "$WORK/map" --date 2026-03-05)
trac alpha "${import[@]}" --dry-run >"$WORK/out"
[ "$(grep -cE 'in_service_on|retired_on' "$WORK/out")" = 2 ] || fail "dates: $(cat "$WORK/out")"
trac alpha "${import[@]}" --quiet
trac alpha show --json "$(serial 1)" | grep -q '"in_service_on": "2018-09-03"' || fail "no date"

say "a year of events"
event() {
	trac alpha record --quiet --kind "$1" "serial=$(serial "$2")" maker=HP "date=2026-$3" "${@:4}"
}
for n in 1 2 3; do
	event data_erased $n 03-06 medium.serial=S4EUNX0M71$n medium.type=ssd level=purge \
		technique=ata_secure_erase tool=nwipe verification=full \
		verification_result=success result=success
done
event made_available 1 04-14 mode=donation recipient_type=final_user public=low_income department=31
event weee_handed_over 2 03-12 recipient=732829320 waste_code=160214 weight_grams=1900
event lost 4 03-20 nature=theft

say "trac proof --glpi writes the file that GLPI takes back"
settled() {
	trac alpha proof --donor $DONOR --year 2026 --glpi --out "$WORK/proof" >"$WORK/out" 2>&1
}
wait_for 30 "a signed checkpoint" settled
grep -q -- '-2026-glpi.csv: what became of each' "$WORK/out" || fail "not told: $(cat "$WORK/out")"
file=$WORK/proof/proof-$DONOR-2026-glpi.csv
[ "$(head -n 1 "$file")" = 'serial;otherserial;state;comment' ] || fail "titles: $(head -n 1 "$file")"
[ "$(wc -l <"$file")" = 60 ] || fail "not 59 devices: $(wc -l <"$file")"
row() { grep "\"$(serial "$1")\"" "$file" || true; }
[[ $(row 1) == *'"INV-0001";"Donné";"tracd alpha/'*'S4EUNX0M711'*'April 2026"' ]] ||
	fail "$(row 1)"
[[ $(row 2) == *'"DEEE";'* && $(row 3) == *'"Chez le reconditionneur";'* ]] || fail "$(row 2)$(row 3)"
[ -z "$(row 4)" ] || fail "a stolen device has a state: $(row 4)"
others=${file%.csv}
stolen="\"$(serial 4)\";\"tracd alpha/.* - .*lost or stolen, March 2026"
grep -q "^$stolen" "$others-comment.csv" || fail "the stolen one: $(cat "$others-comment.csv")"
if grep -qE '04-14|low_income|dept' "$file"; then fail "too much of a household: $(row 1)"; fi

say "an empty cell empties what GLPI has: who lacks one stands in a file without that column"
trac alpha record --quiet received serial=5CD8399001 maker=HP donor_type=local_authority \
	donor=$DONOR date=2026-03-05
mkdir -p "$WORK/alpha/export"
printf 'workshop=Chez le reconditionneur\ngiven=Donné\nwaste=\n' >"$WORK/alpha/export/glpi.states"
wait_for 30 "a signed checkpoint" settled
if grep -F '""' "$WORK"/proof/*-glpi*.csv; then fail "empty cells"; fi
[ "$(cut -d ';' -f 1,2 "$others-no-number.csv" | xargs)" = \
	'serial;states_id 5CD8399001;Chez le reconditionneur' ] ||
	fail "$(cat "$others-no-number.csv")"
[ "$(cut -d ';' -f 1 "$others-comment.csv" | xargs)" = "serial $(serial 2) $(serial 4)" ] ||
	fail "$(cat "$others-comment.csv")"
[ -z "$(row 2)" ] || fail "it is in two files: $(row 2)"
grep -q 'without an inventory number; import it into GLPI too' "$WORK/out" ||
	fail "not told: $(cat "$WORK/out")"
rm "$WORK/alpha/export/glpi.states"
trac alpha record --quiet identified serial=5CD8399001 maker=HP asset_tag=INV-9001 scope=$DONOR \
	device_type=laptop
wait_for 30 "a signed checkpoint" settled
[ ! -e "$others-no-number.csv" ] || fail "a file of an earlier proof is left"

say "trac glpi, at the donor's, writes state and comment"
# 60 computers with longer serials come before; number 5 stands there twice, number 6 not at all.
# Number 7 is there under another serial, number 8 in another entity, number 9 as a telephone
/usr/bin/python3 - "$WORK/glpi.json" <<'PY'
import json, sys
pcs = [{"id": 1000 + n, "serial": "5CD8300001-%d" % n, "comment": ""} for n in range(60)]
pcs += [{"id": n, "serial": "5CD83%05d" % n, "comment": "2e étage", "states_id": 3}
        for n in range(1, 61) if n not in (6, 9)] + [{"id": 999, "serial": "5CD8300005", "comment": None}]
pcs[65].update(serial="5CD83OOOO7", otherserial="INV-0007")
pcs[66]["entities_id"] = 4
phones = [{"id": 9, "serial": "5cd8300009 ", "comment": "prêté & rendu", "states_id": 3}]
states = [{"id": n, "name": "x%d" % n} for n in range(1, 99)]
states += [{"id": 100 + n, "name": name, "completename": "Parc > " + name}
           for n, name in enumerate(["Donné & effacé", "DEEE", "Chez le reconditionneur"])]
assert [pcs[65]["id"], pcs[66]["id"]] == [7, 8]
json.dump({"Computer": pcs, "Phone": phones, "State": states}, open(sys.argv[1], "w"))
PY
/usr/bin/python3 tests/lib/glpi.py "$WORK/glpi.json" app >"$WORK/port" &
PIDS+=($!)
wait_for 10 "the inventory answers" test -s "$WORK/port"
printf 's3cret\n' >"$WORK/token"
printf 'app\n' >"$WORK/app"
bundle=$WORK/proof/proof-$DONOR-2026.bundle
url=http://127.0.0.1:$(cat "$WORK/port")
printf 'workshop=Chez le reconditionneur\ngiven=Donné & effacé\nwaste=DEEE\n' >"$WORK/states"
# a donor has no node
glpi() {
	"$BIN/trac" --home "$WORK/none" glpi --authority "$VKEY" --url "$url" --token-file "$WORK/token" \
		--states "$WORK/states" "$@" "$bundle" >"$WORK/out" 2>&1
}
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
mkdir "$WORK/lib"
: >"$WORK/lib/libcurl.so.4"   # the loader finds this file first, and cannot load it
LD_LIBRARY_PATH=$WORK/lib refused 78 'Install the package libcurl4' \
	trac none glpi --authority "$VKEY" --url "$url" --token-file "$WORK/token" "$bundle"
if glpi; then fail "without the token of the application"; fi
told '--app-token-file'
glpi --app-token-file "$WORK/app" --dry-run || fail "$(cat "$WORK/out")"
told 'would be changed: 58'
glpi --app-token-file "$WORK/app" --dry-run --json || fail "$(cat "$WORK/out")"
json_matches '.would_change == 58 and .changed == 0' cat "$WORK/out" || fail "$(cat "$WORK/out")"
glpi --app-token-file "$WORK/app" || fail "$(cat "$WORK/out")"
told 'changed: 58, already up to date: 0'
told 'choose their status yourself: 5CD8300004'
told 'not in GLPI: 5CD8300006'
told 'have the same serial number: 5CD8300005'
/usr/bin/python3 - "$WORK/glpi.json" <<'PY'
import json, sys
all = json.load(open(sys.argv[1]))
pc = {c["id"]: c for c in all["Computer"]}
assert all["puts"] == 3, all["puts"]      # 50 and 7 computers, 1 telephone
assert pc[1]["states_id"] == 100 and pc[2]["states_id"] == 101 and pc[3]["states_id"] == 102, pc[1]
assert pc[1]["comment"].startswith("2e étage\ntracd alpha/"), pc[1]
assert pc[4]["states_id"] == 3 and "\ntracd alpha/" in pc[4]["comment"], pc[4]
assert pc[7]["states_id"] == pc[8]["states_id"] == all["Phone"][0]["states_id"] == 102, all["Phone"]
assert all["Phone"][0]["comment"].startswith("prêté & rendu\ntracd alpha/"), all["Phone"]
assert not pc[1000]["comment"]
PY

say "a second run changes nothing"
cp "$WORK/glpi.json" "$WORK/before.json"
glpi --app-token-file "$WORK/app" || fail "$(cat "$WORK/out")"
told 'changed: 0, already up to date: 58'
cmp "$WORK/before.json" "$WORK/glpi.json"
url=$url/api.php/v1
glpi --app-token-file "$WORK/app" || fail "GLPI 11: $(cat "$WORK/out")"
told 'changed: 0, already up to date: 58'
url=${url%/api.php/v1}

say "what GLPI refuses is told, and what it lacks"
printf 'wrong\n' >"$WORK/token"
if glpi --app-token-file "$WORK/app"; then fail "a wrong token"; fi
told 'the token is not valid'
printf 's3cret\n' >"$WORK/token"
url=$url/elsewhere
if glpi --app-token-file "$WORK/app"; then fail "a wrong address"; fi
told 'API is enabled in GLPI under Setup'
url=ftp://127.0.0.1
if glpi; then fail "ftp"; fi
told 'is not a valid address'

/usr/bin/python3 - "$WORK/glpi.json" <<'PY'
import json, sys
all = json.load(open(sys.argv[1]))
for pc in all["Computer"]:
    pc["comment"], pc["locked"] = "", pc["id"] == 7
all["State"].pop(-3)
json.dump(all, open(sys.argv[1], "w"))
PY
# another NAME: begins with the inventory as it is now
another() {
	/usr/bin/python3 tests/lib/glpi.py "$WORK/glpi.json" >"$WORK/$1" &
	PIDS+=($!)
	wait_for 10 "the $1 inventory answers" test -s "$WORK/$1"
	url=http://127.0.0.1:$(cat "$WORK/$1")
}
another second
if glpi; then fail "a state that is missing"; fi
told 'GLPI has no status "Donné & effacé"'
printf 'given=Parc > DEEE\nwaste=DEEE\n' >"$WORK/states"
if glpi; then fail "a locked computer"; fi
told 'changed: 56, already up to date: 1'
told 'GLPI refused to change 1 devices: Locked'

say "when it stops in the middle it says what is written, and the next run does the rest"
/usr/bin/python3 - "$WORK/glpi.json" <<'PY'
import json, sys
all = json.load(open(sys.argv[1]))
for pc in all["Computer"]:
    pc["comment"], pc["locked"] = "", False
all["breaks"] = 50
json.dump(all, open(sys.argv[1], "w"))
PY
another third
if glpi; then fail "a server that breaks"; fi
told 'stopped after updating 50 devices in GLPI'
told 'returned the server error 502'
glpi || fail "$(cat "$WORK/out")"
told 'changed: 7, already up to date: 51'

say "a GLPI with its own certificate authority needs --ca-file"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=glpi \
	-addext subjectAltName=IP:127.0.0.1 -keyout "$WORK/key.pem" -out "$WORK/ca.pem" 2>/dev/null
cat "$WORK/key.pem" "$WORK/ca.pem" >"$WORK/server.pem"
sed -i "s|^{|{\"tls\": \"$WORK/server.pem\", |" "$WORK/glpi.json"
another secure
url=https${url#http}
if glpi; then fail "an unknown certificate authority is trusted"; fi
told '--ca-file FILE'
for file in token absent; do
	if glpi --ca-file "$WORK/$file"; then fail "$file is accepted as a certificate"; fi
	told 'cannot be read as a certificate'
done
glpi --ca-file "$WORK/ca.pem" || fail "$(cat "$WORK/out")"
told 'changed: 0, already up to date: 58'

say "when the web server drops the token, the advice is about the web server"
echo '{"drops_authorization": true}' >"$WORK/glpi.json"
another apache
if glpi; then fail "a session without a token"; fi
told 'CGIPassAuth On'

check_all
