#!/usr/bin/env bash
# Disks that come by themselves: in the stock with their data, wiped at a bench without a question,
# and on the certificate of their donor.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"

log=tests/vectors/bench/erasure/nwipe042-four-zero.log
said() { grep -qF -- "$1" "$WORK/out" || fail "not said: $1; but: $(cat "$WORK/out")"; }
disks() {
	trac alpha stock --json | /usr/bin/python3 -c 'import json, sys
print(*sorted(d["disk"] for d in json.load(sys.stdin)["disks"]))'
}

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha

say "they wait to be wiped"
for serial in S21HNXAG512345X WX71A5512345 S444NX0K700001 WX71A88ZZ999; do
	trac alpha record --quiet medium_received "medium.serial=$serial" medium.type=hdd \
		donor_type=local_authority donor=21310395500018 lot=LOT-9 date=2026-11-20
done
[ "$(disks)" = 'S21HNXAG512345X S444NX0K700001 WX71A5512345 WX71A88ZZ999' ] || fail "$(disks)"
trac alpha stock >"$WORK/out"
said '0 devices are here'
said '4 loose disks with DATA ON THEM, to be erased'
if trac alpha record medium_received serial=5CG8600001 medium.serial=WD1 medium.type=hdd \
	donor_type=company >"$WORK/out" 2>&1; then fail "a device came as a disk"; fi
said 'is for a loose disk'

say "a list has them beside computers"
printf '%s\n' 'kind;Type;Marque;Modèle;N° de série;origin;Type de donateur;Date' \
	'received;disque dur;WD;WD10EZEX;WX71A5512347;external;entreprise;01/12/2026' \
	'received;portable;HP;EliteBook;5CG8300AB7;external;entreprise;01/12/2026' >"$WORK/list.csv"
trac alpha import "$WORK/list.csv" </dev/null >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
disks | grep -q WX71A5512347 || fail "not received: $(cat "$WORK/out")"
trac alpha show WX71A5512347 >"$WORK/out"
said 'DISK WX71A5512347, hard disk'
trac alpha record --quiet medium_destroyed medium.serial=WX71A5512347 medium.type=hdd \
	method=shredding result=success

say "the log of a bench is matched with them"
trac alpha import "$log" >"$WORK/out" 2>&1 </dev/null || true
[ "$(disks)" = WX71A88ZZ999 ] || fail "left: $(disks); $(cat "$WORK/out")"
trac alpha show WX71A5512345 >"$WORK/out"
said 'Loose part, in stock at Atelier Garonne'

say "their donor reads of each"
trac alpha proof --donor 21310395500018 --year 2026 --out "$WORK/proof" --here --pending --json \
	>"$WORK/out"
said '"disks": 4'
said '"disks_erased": 3'
pdftotext -layout "$WORK/proof/proof-21310395500018-2026.pdf" "$WORK/out"
said '4 disks arrived without a computer (3 of them erased or destroyed).'
said 'separate disk that may still hold data'
grep -q 'WX71A88ZZ999.*to be erased' "$WORK/out" || fail "not told: $(cat "$WORK/out")"
grep -q 'WX71A5512345.*erased, 2026-11-22' "$WORK/out" || fail "not told: $(cat "$WORK/out")"
printf 'WX71A5512345\n' >"$WORK/list"
trac alpha proof --devices "$WORK/list" --out "$WORK/proof" --here --pending --json >"$WORK/out"
said '"disks": 1'
check_all
