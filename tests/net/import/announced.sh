#!/usr/bin/env bash
# Devices that a donor announces with a list: each is known by its sticker and its serial before it
# comes, stays one device when it does, and its donor is told so.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC COLUMNS=100
# The clock dates a scanned arrival, which must be in the year of the other events.
set_date 2026-12-01

LABEGE=21310555400017 MURET=21310395000019
WRONG=21310069600011 RIGHT=35600000000048
make_authority
make_node workshop alpha --commune 31555
start alpha
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
untold() { ! grep -qF -- "$1" "$WORK/out" || fail "\"$1\" in: $(cat "$WORK/out")"; }
# shown NUMBER WORDS...: one device answers to it, and is told in these words
shown() {
	trac alpha show "$1" >"$WORK/out" 2>&1 || fail "$1 is not known: $(cat "$WORK/out")"
	untold 'devices have this identifier'
	for words in "${@:2}"; do told "$words"; done
}
# proved DONOR ANNOUNCED ARRIVED MISSING...: the certificate says so; its pages are in $WORK/pages
proved() {
	local donor=$1
	trac alpha proof --donor "$donor" --year 2026 --pending --out "$WORK/proof" --json >"$WORK/out" 2>&1 ||
		fail "$(cat "$WORK/out")"
	told "\"announced\": $2,"
	told "\"arrived\": $3,"
	tr -d '\n" ' <"$WORK/out" | sed 's/.*never_arrived:\[\([^]]*\)\].*/\1/; s/,/ /g' >"$WORK/missing"
	[ "$(cat "$WORK/missing")" = "${*:4}" ] || fail "not only ${*:4} are missing: $(cat "$WORK/out")"
	pdftotext -layout "$WORK/proof/proof-$donor-2026.pdf" "$WORK/pages"
}
# line WORDS...: one line of the certificate has all of them
line() {
	local found
	found=$(cat "$WORK/pages")
	for words in "$@"; do found=$(grep -F -- "$words" <<<"$found" || true); done
	[ "$found" ] || fail "no line with $*: $(cat "$WORK/pages")"
}
come() { trac alpha record --quiet received origin=external donor_type=state date=2026-03-10 "$@"; }

say "what the list says of each device is known before it comes"
cat >"$WORK/ministry.csv" <<-'END'
	N° inventaire;N° de série;Marque;Modèle;Type
	MIN-0417;AN0TEST001;HP;EliteBook 840 G5;Portable
	MIN-0418;AN0TEST002;HP;EliteBook 840 G5;Portable
	MIN-TEST419;;Dell;OptiPlex 7050;Fixe
	MIN-TEST420;;Dell;OptiPlex 7050;Fixe
END
printf 'kind=don_annonce\ndonor_type=state\n' >"$WORK/will.map"
will() { trac alpha import --map "$WORK/will.map" --date 2026-03-01 "$@" >"$WORK/out" 2>&1 </dev/null; }
if will "$WORK/ministry.csv"; then fail "a number of nobody's inventory is taken"; fi
told 'Import the list again with --donor SIRET'
field_is alpha own_size 2 || fail "not only the devices with a serial: $(cat "$WORK/out")"
will --donor $LABEGE "$WORK/ministry.csv" || fail "$(cat "$WORK/out")"
shown MIN-0417 'LAPTOP HP EliteBook 840 G5, serial AN0TEST001' 'not received yet'
shown AN0TEST001 'LAPTOP HP EliteBook 840 G5' 'not received yet'
shown MIN-TEST419 'DESKTOP Dell OptiPlex 7050' 'not received yet'
proved $LABEGE 4 0 AN0TEST001 AN0TEST002 MIN-TEST419 MIN-TEST420
line MIN-0417 'laptop HP EliteBook 840 G5' AN0TEST001
line MIN-TEST419 'desktop Dell OptiPlex 7050'

say "what is not recorded of an announcement is said, with what to do"
printf 'N° de série;Marque;Prix\nAN0TEST901;HP;12,50\n' >"$WORK/price.csv"
trac alpha import --dry-run --map "$WORK/will.map" --date 2026-03-01 "$WORK/price.csv" >"$WORK/out"
told 'not recorded, because the devices have not arrived yet'

say "the memory and the processor of an announced device are kept as notes"
printf '%s\n' 'N° de série;Marque;RAM;Processeur' 'AN0TEST902;n.c.;8 Go;i5-8250U' \
	'AN0TEST903;HP;idem;?' >"$WORK/parts.csv"
will "$WORK/parts.csv" || fail "$(cat "$WORK/out")"
shown AN0TEST902 'RAM: 8 Go' 'Processeur: i5-8250U'
untold 'N.C.'
shown AN0TEST903 'RAM: 8 Go'
untold Processeur

say "it is the same device when it comes, by sticker or serial, though nobody names its donor"
AGREES=1 tests/lib/typist.py MIN-0417 received '' '' '' '' '' quit -- "$BIN/trac" --home "$WORK/alpha" scan \
	>"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
told 'LAPTOP HP EliteBook 840 G5, serial AN0TEST001'
untold 'New here'
come serial=AN0TEST002 maker=HP
come asset_tag=MIN-TEST419 scope=$LABEGE
shown MIN-0417 'serial AN0TEST001' 'Received at alpha'
shown MIN-0418 'serial AN0TEST002' 'Received at alpha'
shown MIN-TEST419 'DESKTOP Dell OptiPlex 7050' 'Received at alpha'
proved $LABEGE 4 3 MIN-TEST420
line MIN-0418 'laptop HP EliteBook 840 G5' AN0TEST002
line MIN-TEST419 'desktop Dell OptiPlex 7050'

say "so it is for devices that one announcement lists by their serials"
trac alpha record --quiet donation_announced donor_type=state donor=$LABEGE count=2 \
	date=2026-03-01 announced=serial:AN0TEST011:HP,serial:AN0TEST012:HP
come serial=AN0TEST011 maker=HP
proved $LABEGE 6 4 AN0TEST012 MIN-TEST420

say "another donor who is named is believed, and of two who announced it nobody is guessed"
come serial=AN0TEST012 maker=HP donor=$MURET
proved $LABEGE 5 4 MIN-TEST420
tr -s ' \n' ' ' <"$WORK/pages" | grep -q '1 announced device is not counted' ||
	fail "it is not explained"
printf 'N° de série;Marque\nAN0TEST021;HP\n' >"$WORK/both.csv"
will --donor $LABEGE "$WORK/both.csv" || fail "$(cat "$WORK/out")"
trac alpha record --quiet donation_announced donor_type=state donor=$MURET count=1 date=2026-03-02 \
	serial=AN0TEST021 maker=HP
come serial=AN0TEST021 maker=HP
proved $LABEGE 5 4 MIN-TEST420
proved $MURET 0 1
! grep 'No list of the donated' "$WORK/pages" || fail "the certificate denies the announcement"

say "a list that was announced with a wrong SIRET is corrected by importing it again"
sed 's/TEST/WRNG/g; s/MIN-04/WRO-04/' "$WORK/ministry.csv" >"$WORK/wrong.csv"
# again SIRET ANSWER...: the same list at a terminal, with another SIRET and on another day
again() {
	tests/lib/typist.py no 2 05/03/2026 "$1" '' "${@:2}" -- "$BIN/trac" --home "$WORK/alpha" import \
		"$WORK/wrong.csv" >"$WORK/out" 2>&1
}
again $WRONG yes || fail "$(cat "$WORK/out")"
proved $WRONG 4 0 AN0WRNG001 AN0WRNG002 MIN-WRNG419 MIN-WRNG420
if again $RIGHT no; then fail "corrected without a yes: $(cat "$WORK/out")"; fi
told "already recorded with the donor $WRONG"
told 'nothing was recorded'
proved $WRONG 4 0 AN0WRNG001 AN0WRNG002 MIN-WRNG419 MIN-WRNG420
again $RIGHT yes || fail "$(cat "$WORK/out")"
told 'or with no donor: 4'
proved $RIGHT 4 0 AN0WRNG001 AN0WRNG002 MIN-WRNG419 MIN-WRNG420
if trac alpha proof --donor $WRONG --year 2026 --pending --out "$WORK/proof" >"$WORK/out" 2>&1
then fail "still a certificate of the wrong donor: $(cat "$WORK/out")"; fi
for number in WRO-0417 AN0WRNG002 MIN-WRNG419; do shown $number 'not received yet'; done

come serial=AN0WRNG001 maker=HP
proved $RIGHT 4 1 AN0WRNG002 MIN-WRNG419 MIN-WRNG420

say "a script corrects it with --donor, unless only numbers of an inventory name the devices"
will --donor $WRONG "$WORK/wrong.csv" || fail "$(cat "$WORK/out")"
told 'or with no donor: 4'
will --donor $RIGHT "$WORK/wrong.csv" || fail "$(cat "$WORK/out")"
proved $RIGHT 4 1 AN0WRNG002 MIN-WRNG419 MIN-WRNG420
grep -v WRNG4 "$WORK/wrong.csv" >"$WORK/serials.csv"
sed -n '1p;/WRNG4/p' "$WORK/wrong.csv" >"$WORK/numbers.csv"
will --donor $WRONG "$WORK/serials.csv" || fail "$(cat "$WORK/out")"
told 'or with no donor: 2'
if will --donor $WRONG "$WORK/numbers.csv"; then fail "numbers of another donor are his"; fi
told 'import the list in a terminal'
proved $WRONG 2 1 AN0WRNG002
proved $RIGHT 2 0 MIN-WRNG419 MIN-WRNG420

say "they are followed by donor, though no lot has a name"
follow() { trac alpha lot --donor "$@" >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"; }
printf 'N° de série;Marque\nFO0TEST001;HP\nFO0TEST002;HP\nFO0TEST003;HP\n' >"$WORK/follow.csv"
FOLLOWED=55208131766522
will --donor $FOLLOWED "$WORK/follow.csv" || fail "$(cat "$WORK/out")"
come serial=FO0TEST001 maker=HP
come serial=FO0TEST009 maker=HP donor=$FOLLOWED
follow '552 081 317 66522'
told "Devices from donor $FOLLOWED: 3 announced, 2 arrived."
told '2 announced devices are missing'
told '1 device arrived without being announced'
for missing in FO0TEST002 FO0TEST003; do grep -q "$missing.* missing" "$WORK/out" || fail "$(cat "$WORK/out")"; done
untold FO0TEST001
trac alpha lot >"$WORK/out"
told $FOLLOWED
if trac alpha lot --donor 35600000000055 >"$WORK/out" 2>&1; then fail "a donor of whom nothing is known"; fi
told 'this node has no event for the donor'

say "each row of a list has its end, though serials are mistyped in it"
LISTED=55210055400013
cat >"$WORK/listed.csv" <<-'END'
	N° inventaire;N° de série;Marque
	PA-0001;PA0TEST001;HP
	PA-0002;PA0TEST0O2;HP
	PA-0003;PA0WRONG33;HP
	PA-0004;PA0TEST0I1;HP
	PA-0005;PA0TEST005;HP
	PA-0006;PA0TEST006;HP
END
will --donor $LISTED "$WORK/listed.csv" || fail "$(cat "$WORK/out")"
come serial=PA0TEST001 maker=HP
come serial=PA0TEST002 maker=HP donor=$LISTED
come serial=PA0TEST003 maker=HP donor=$LISTED asset_tag=PA-0003 scope=$LISTED
come serial=PA0TEST005 maker=HP
# ends ARRIVED MISSING...: certificate and lot say the same
ends() {
	proved $LISTED 6 "$@"
	follow $LISTED
	told "Devices from donor $LISTED: 6 announced, $1 arrived."
	for missing in "${@:2}"; do grep -q "$missing.* missing" "$WORK/out" || fail "$(cat "$WORK/out")"; done
	told "$(($# - 1)) announced devices are missing"
}
ends 4 PA0TEST006 PA0TEST0I1
line PA0TEST002 '(PA-0002, announced as PA0TEST0O2)'
line PA0TEST003 '(PA-0003, announced as PA0WRONG33)'
line PA-0002 PA0TEST002 'in progress'
line PA-0003 PA0TEST003 'in progress'
line PA-0004 PA0TEST0I1 'NOT ARRIVED'
line PA-0005 PA0TEST005 'in progress'
line PA-0006 PA0TEST006 'NOT ARRIVED'

say "the GLPI of the donor finds them by the serials of his list"
trac alpha proof --donor $LISTED --year 2026 --pending --glpi --out "$WORK/proof" >"$WORK/out"
for found in '"PA0TEST0O2";"PA-0002";' '"PA0WRONG33";"PA-0003";'; do
	grep -q "^$found" "$WORK/proof/proof-$LISTED-2026-glpi.csv" ||
		fail "no $found: $(cat "$WORK/proof/proof-$LISTED-2026-glpi.csv")"
done

say "at a terminal such pairs are asked about before the certificate is made; what is said stays"
# certify ANSWER...: the certificate, at a terminal
certify() {
	timeout 100 tests/lib/typist.py "$@" -- "$BIN/trac" --home "$WORK/alpha" proof --donor $LISTED \
		--year 2026 --pending --out "$WORK/proof" >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
	tr -s ' \r\n' ' ' <"$WORK/out" >"$WORK/asked"
}
certify '' yes
for pair in 'PA0TEST002 arrived. The donor listed PA0TEST0O2 (PA-0002)' \
	'PA0TEST003 arrived. The donor listed PA0WRONG33 (PA-0003)'; do
	grep -qF "$pair, which did not arrive." "$WORK/asked" || fail "not asked: $(cat "$WORK/out")"
done
ends 4 PA0TEST006 PA0TEST0I1
line PA0TEST002 '(PA-0002, announced as PA0TEST0O2)'
line PA0TEST003 '(PA-0003, announced as PA0WRONG33)'
shown PA0WRONG33 'PA0TEST003' 'Received at alpha'
certify ''
if grep -q 'PA0WRONG33.*did not' "$WORK/asked"; then fail "asked again: $(cat "$WORK/out")"; fi

say "a person may deny that two of them are one"
trac alpha proof --donor $LISTED --year 2026 --pending --out "$WORK/proof" >"$WORK/out"
command=$(sed -n 's/.*: trac \(merge .*PA0TEST0O2\)$/\1/p' "$WORK/out")
[ "$command" ] || fail "no command: $(cat "$WORK/out")"
# shellcheck disable=SC2086 # the words as they are printed
trac alpha $command
ends 4 PA0TEST006 PA0TEST0I1 PA0TEST0O2

check_all
