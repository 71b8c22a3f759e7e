#!/usr/bin/env bash
# Files as workshops have them, through the door that they use: a folder with a list among
# inventories, tools that wrote warnings or appended to a file, what spreadsheets saved. Each is
# read right or waits with a reason.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=Europe/Paris COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha

# imported EXIT WORDS ARGUMENT...: trac import must exit with that code and print the words
imported() {
	local code=$1 words=$2 got=0
	shift 2
	trac alpha import "$@" >"$WORK/out" 2>&1 </dev/null || got=$?
	[ "$got" = "$code" ] || fail "import $*: exit $got, not $code: $(cat "$WORK/out")"
	grep -qF -- "$words" "$WORK/out" || fail "import $*: no \"$words\" in: $(cat "$WORK/out")"
}
has() {
	trac alpha show --json "$1" >"$WORK/show" || fail "nothing is shown of $1"
	grep -q -- "$2" "$WORK/show" || fail "$1 has no $2: $(cat "$WORK/show")"
}
hasnt() { if trac alpha show "$1" >/dev/null 2>&1; then fail "$1 is recorded"; fi; }
waiting() { trac alpha review --json | grep -c '"number"' || true; }
list() { printf '%s\n' "${@:2}" >"$WORK/$1"; }

say "a list among other files: imported alone once, then taken with its answers"
mkdir "$WORK/stick"
list stick/chromebooks.csv 'serialNumber,status,model,lastSync,orgUnitPath,annotatedUser' \
	'CB0TEST001,DEPROVISIONED,HP Chromebook 11,2026-03-01T08:00:00Z,/Ecole,x@example.org'
imported 65 'Import it by itself' --date 2026-03-12 "$WORK/stick"
hasnt CB0TEST001
[ "$(waiting)" = 1 ] || fail "the list does not wait"

say "the command that records it is printed whole, and works as it is printed"
mkdir "$WORK/l'école"
list "l'école/Liste des dons.csv" 'N° de série;Modèle' 'LD0TEST001;HP EliteBook'
imported 65 'Import it by itself' "$WORK/l'école"
command=$(grep '^trac import ' "$WORK/out") || fail "no command: $(cat "$WORK/out")"
trac alpha review | grep -qF -- "$command" || fail "trac review does not tell it"
number=$(trac alpha review | sed -n 's/^ *\([0-9]*\) .*Liste des dons.*/\1/p' | head -n 1)
! trac alpha review --accept "$number" >"$WORK/out" 2>&1 || fail "a list became one event"
grep -qF -- "$command" "$WORK/out" || fail "--accept does not tell it: $(cat "$WORK/out")"
printf 'yes\n3\n12/03/2026\n\n\n' | TRAC_HOME=$WORK/alpha PATH=$BIN:$PATH \
	script -qec "$command" /dev/null >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
has LD0TEST001 local_authority
printf '%s\n' kind=received donor_type=school >"$WORK/map"
imported 0 'recorded: 1' --map "$WORK/map" --date 2026-03-12 "$WORK/stick/chromebooks.csv"
[ "$(waiting)" = 0 ] || fail "the list waits although it was imported: $(trac alpha review)"
list stick/chromebooks.csv 'serialNumber,status,model,lastSync,orgUnitPath,annotatedUser' \
	'CB0TEST002,DEPROVISIONED,HP Chromebook 11,2026-03-01T08:00:00Z,/Ecole,x@example.org'
imported 0 'events: 1 newly recorded' --map "$WORK/map" --date 2026-03-12 "$WORK/stick"
has CB0TEST002 '"HP"'

say "answers that a person gave hold for lists of a folder, too"
list stick/dons.csv 'N° de série;Marque;Date de collecte' 'DN0TEST001;HP;12/03/2026'
printf -v command '%q ' "$BIN/trac" --home "$WORK/alpha" import "$WORK/stick/dons.csv"
printf 'yes\n3\n' | script -qec "$command" /dev/null >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
mkdir "$WORK/april"
list april/dons.csv 'N° de série;Marque;Date de collecte' 'DN0TEST002;HP;12/04/2026'
imported 0 'donor_type=local_authority' "$WORK/april"
has DN0TEST002 local_authority

say "what tracd alone refuses waits with its line, and ends nothing"
cat >"$WORK/clock.c" <<'END'
#include "tests/fixed_clock.h"

int clock_gettime(clockid_t id, struct timespec *t)
{
	int rc = fixed_clock_read(id, t);

	if (id == CLOCK_REALTIME)
		t->tv_sec += 20 * 3600;
	return rc;
}
END
build_preload "$WORK/clock.so" "$WORK/clock.c"
later=$(date -u -d '+30 hours' +%Y-%m-%dT%H:%M:%SZ)
mkdir "$WORK/late"
list late/list.csv kind,date,serial,maker,place stocked,2026-03-12,LT0TEST001,HP,shop \
	"stocked,$later,LT0TEST002,HP,shop" stocked,2026-03-12,LT0TEST003,HP,shop
sed 's/LT0/LU0/' "$WORK/late/list.csv" >"$WORK/alone.csv"
event='{"kind":"stocked","maker":"HP","place":"shop"'
list late/lines.jsonl "$event,\"date\":\"2026-03-12\",\"serial\":\"LT0TEST004\"}" \
	"$event,\"date\":\"$later\",\"serial\":\"LT0TEST005\"}" \
	"$event,\"date\":\"2026-03-12\",\"serial\":\"LT0TEST006\"}"
LD_PRELOAD=$WORK/clock.so \
	imported 65 'events: 4 newly recorded' "$WORK/late"
for name in list.csv lines.jsonl; do
	grep -q "$name.*line [23]: date is" "$WORK/out" || fail "not told: $(cat "$WORK/out")"
done
LD_PRELOAD=$WORK/clock.so \
	imported 65 'alone.csv: line 3: date is' "$WORK/alone.csv"
grep -q 'rows read: 3, recorded: 2' "$WORK/out" || fail "not two: $(cat "$WORK/out")"
for n in 1 3 4 6; do has "LT0TEST00$n" shop; done
has LU0TEST003 shop

say "JSON lines in UTF-16, as PowerShell writes them"
mkdir "$WORK/wide"
printf '\357\273\277%s\n' "$event,\"date\":\"2026-03-12\",\"serial\":\"WI0TEST001\"}" |
	iconv -f UTF-8 -t UTF-16LE >"$WORK/wide/lines.jsonl"
imported 0 'events: 1 newly recorded' "$WORK/wide"
has WI0TEST001 shop

say "a snapshot of Workbench: its erasures count, but are not verified"
mkdir "$WORK/snapshot"
cat >"$WORK/snapshot/one.json" <<-'END'
	{"type": "Snapshot", "endTime": "2026-03-12T10:00:00+01:00",
	"device": {"type": "Laptop", "manufacturer": "acer", "serialNumber": "nxwbtest1"},
	"components": [{"type": "HardDrive", "serialNumber": "wx1wbtest", "size": 238475,
	"events": [{"type": "EraseBasic", "severity": "Info"}]}]}
END
imported 0 'events: 2 newly recorded' "$WORK/snapshot"
has NXWBTEST1 '"verification": "no_verification"'
has NXWBTEST1 '"data": "erased"'
imported 0 ', 2 already recorded' "$WORK/snapshot"

say "telephones by cfgutil: each is a device, and the names that people gave them are kept nowhere"
cat >"$WORK/phones.json" <<-'END'
	{"Command":"get","Output":{"0x1C1":{"serialNumber":"F4GTSTCF1XX","deviceType":"iPhone12,1",
	"name":"iPhone de Camille","IMEI":"356938035643809"},"0x1C2":{"serialNumber":"F4GTSTCF2XX",
	"deviceType":"iPhone12,1","name":"iPhone de Paul"}},"Devices":["0x1C1","0x1C2"]}
END
imported 0 'events: 2 newly recorded' --date 2026-03-12 "$WORK/phones.json"
has F4GTSTCF1XX 356938035643809
has F4GTSTCF2XX smartphone
if grep -rqa 'de Camille' "$WORK/alpha"; then fail "the name of a telephone is kept"; fi

say "an inventory among thousands of photos is found"
mkdir -p "$WORK/phone/DCIM"
for n in {1..5000}; do printf '\377\330\377\340photo' >"$WORK/phone/DCIM/IMG_$n.jpg"; done
printf '# dmidecode 3.5\nSMBIOS 3.0 present.\n\nHandle 0x0001, DMI type 1, 27 bytes\n%s\n' \
	$'System Information\n\tManufacturer: Acer\n\tSerial Number: NXPHTEST01\n' \
	>"$WORK/phone/DCIM/pc.txt"
printf 'ID3music' >"$WORK/phone/song.mp3"
imported 0 'empty files): 5,001' --date 2026-03-12 "$WORK/phone"
has NXPHTEST01 identified

say "a list written again in other ways records nothing new"
list again.csv kind,date,serial,maker,place stocked,2026-03-12,AG0TEST001,HP,shop \
	stocked,2026-03-13,AG0TEST002,HP,shop
imported 0 'recorded: 2, recorded before: 0' "$WORK/again.csv"
sed -i '1s/.*/Kind,Date,SERIAL,Maker,Place/; s/,HP/, HP/; s/^stocked/Stocked/' "$WORK/again.csv"
imported 0 'recorded: 0, recorded before: 2' "$WORK/again.csv"

say "what the first release recorded of a list keeps its ids, made of titles as they stood"
ms=$(printf '%012x' "$(date -u -d '2026-03-12 12:00' +%s)000")
id=$(printf '%s\0' alpha Serial=FI0TEST001 date=2026-03-12 kind=stocked maker=HP place=shop |
	sha256sum)
trac alpha record --quiet stocked id="$ms${id:12:20}" date=2026-03-12T12:00:00Z \
	serial=FI0TEST001 maker=HP place=shop
list first.csv kind,date,Serial,maker,place stocked,2026-03-12,FI0TEST001,HP,shop \
	stocked,2026-03-12,FI0TEST002,HP,shop
imported 0 'recorded: 1, recorded before: 1' "$WORK/first.csv"
imported 0 'recorded: 0, recorded before: 2' "$WORK/first.csv"

say "one device, whatever stands around its serial or behind its maker"
head='kind,date,serial,maker,place'
list labels.csv "$head" 'stocked,2026-03-12,N° 5CG8TST0AB,HP,shop' \
	'stocked,2026-03-13,5CG8TST0AB (HP),Hewlett-Packard,shop' \
	'stocked,2026-03-14,SN: 5CG8TST0AB,HP EliteBook 840,shop' \
	'stocked,2026-03-15,"=""5CG8TST0AB""",H.P.,shop'
imported 0 'recorded: 4' "$WORK/labels.csv"
has 5CG8TST0AB '"devices"'
[ "$(grep -c '"why_one"' "$WORK/show")" = 1 ] || fail "not one device: $(cat "$WORK/show")"
[ "$(grep -c '"kind": "stocked"' "$WORK/show")" = 4 ] || fail "not four events of it"

say "words for none, and what a spreadsheet spoilt, are no serials"
list none.csv "$head" \
	stocked,2026-03-12,{inconnu,illisible,Néant,'#N/A','à compléter',1.23457E+12},HP,shop
imported 65 '6 of 6 rows need' "$WORK/none.csv"
hasnt inconnu

say "a model of a donor's list is kept; merged cells are told"
list modele.csv 'N° de série;Marque;Modèle;Date de collecte;Donateur' \
	'MO0TEST001;HP;EliteBook 840;12/03/2026;213 103 956 00011' \
	'MO0TEST002;HP;EliteBook 840;12/03/2026;'
imported 0 'empty cells in these columns: Donateur' --map "$WORK/map" "$WORK/modele.csv"
has MO0TEST001 'EliteBook 840'

say "one serial of two models: the second one waits"
sed -i '1!s/MO0TEST00./MO0TEST003/; 3s/EliteBook/ProDesk/' "$WORK/modele.csv"
imported 65 'line 2 also has the serial number MO0TEST003, but with the model EliteBook 840' \
	--map "$WORK/map" "$WORK/modele.csv"

say "a list of events in UTF-16 among other files"
mkdir "$WORK/utf16"
printf '%s\r\n' "$head" stocked,2026-03-12,UT0TEST001,HP,shop | iconv -t UTF-16 >"$WORK/utf16/a.csv"
imported 0 'events: 1 newly recorded' "$WORK/utf16"
has UT0TEST001 shop

check_all
