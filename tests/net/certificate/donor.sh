#!/usr/bin/env bash
# From a donor's list to the donor's certificate: the import asks for the SIRET that the list does
# not say, or tells how to add it, and no device is counted for somebody else.
# area: certificate
# cost: light quick
. "$(dirname "$0")/../begin.bash"
export TZ=UTC COLUMNS=100

MURET=21310395000019 LABEGE=21310555400017 BLAGNAC=21310069600011
make_authority
make_node workshop alpha --commune 31555
start alpha

# list NAME DONOR SERIAL...: a list as a town keeps it
list() {
	printf 'N° de série;Marque;Date de collecte;Donateur\n' >"$WORK/$1"
	printf "%s;HP;12/03/2026;$2\n" "${@:3}" >>"$WORK/$1"
}
# typed ANSWERS ARGUMENT...: trac import in a terminal, where a person answers
typed() {
	local answers=$1
	shift
	printf -v command '%q ' "$BIN/trac" --home "$WORK/alpha" import "$@"
	printf '%b' "$answers" | script -qec "$command" /dev/null >"$WORK/out" 2>&1 ||
		fail "import $* with \"$answers\": $(cat "$WORK/out")"
}
# imported EXIT ARGUMENT...: the same without one
imported() {
	local code=$1 got=0
	shift
	trac alpha import "$@" >"$WORK/out" 2>&1 </dev/null || got=$?
	[ "$got" = "$code" ] || fail "import $*: exit $got, not $code: $(cat "$WORK/out")"
}
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
untold() { ! grep -qF -- "$1" "$WORK/out" || fail "\"$1\" in: $(cat "$WORK/out")"; }
# proved DONOR COUNT: so many devices are in the certificate
proved() {
	trac alpha proof --donor "$1" --year 2026 --pending --out "$WORK/proof" --json >"$WORK/proved" 2>&1 || true
	grep -q "\"devices\": $2,\$" "$WORK/proved" || fail "not $2 devices of $1: $(cat "$WORK/proved")"
}
unproved() {
	if trac alpha proof --donor "$1" --year 2026 --pending --out "$WORK/proof" >"$WORK/proved" 2>&1
	then fail "a certificate of $1: $(cat "$WORK/proved")"; fi
}

say "in a terminal the SIRET is asked once, and checked"
list muret.csv 'Mairie de Muret' MU0TEST001 MU0TEST002
typed "yes\n3\n213 103 950 00012\n213 103 950 00019\n" "$WORK/muret.csv"
told 'SIRET of the donor (Mairie de Muret)'
told 'is not a valid SIREN or SIRET'
untold 'no certificate'
proved $MURET 2

say "a donor implies that the device came from outside"
trac alpha record --quiet reçu serial=RE0TEST001 fabricant=HP date=12/03/2026 \
	type_de_donateur=collectivité donateur="$MURET" || fail "a donor without an origin is refused"
proved $MURET 3
trac alpha record --quiet received serial=RE0TEST002 maker=HP origin=network donor="$MURET"
trac alpha show --json RE0TEST002 >"$WORK/out"
told '"origin": "network"'
if trac alpha record --strict received serial=RE0TEST003 maker=HP 2>"$WORK/out"; then fail "no origin at all"; fi
told '  origin '

say "the name is enough for the certificate, as people write it"
proved 'MAIRIE de Muret' 3
pdftotext -layout "$WORK/proof/proof-$MURET-2026.pdf" "$WORK/out"
told 'MAIRIE de Muret'
proved $MURET 3
pdftotext -layout "$WORK/proof/proof-$MURET-2026.pdf" "$WORK/out"
told 'SIRET 213 103 950 00019'
told 'For Mairie de Muret:'
trac alpha proof --donor $MURET --year 2026 --pending --out "$WORK/proof" >"$WORK/out"
told "Mairie de Muret ($MURET), 2026: 3 devices"
untold '--name'
unproved 'Mairie de Labège'
grep -q 'knows no device from the donor Mairie de Labège' "$WORK/proved" || fail "not explained: $(cat "$WORK/proved")"

say "the next list with these titles may be of another donor"
list labege.csv 'Mairie de Labège' LA0TEST001 LA0TEST002 LA0TEST003
typed 'yes\n\n\n\n' "$WORK/labege.csv"
told 'no certificate'
told "trac import --donor SIRET $WORK/labege.csv"
proved $MURET 3
unproved $LABEGE

say "without a terminal the import says what is missing, and that command adds it"
imported 0 "$WORK/labege.csv"
told "trac import --donor SIRET $WORK/labege.csv"
printf 'kind=received\ndonor_type=local_authority\n' >"$WORK/town"
imported 0 --json --map "$WORK/town" "$WORK/labege.csv"
told '"without_donor": 3'
imported 0 --donor $LABEGE "$WORK/labege.csv"
untold 'no certificate'
proved $LABEGE 3
proved $MURET 3
trac alpha indicators --json >"$WORK/figures"
tr -d '\n ' <"$WORK/figures" >"$WORK/out"
grep -q '"I01"[^}]*"value":"6"' "$WORK/out" || fail "not 6 devices: $(head -c 600 "$WORK/out")"

say "a wrong SIRET is corrected by the same command, as often as it takes"
for _ in 1 2; do
	imported 0 --donor $MURET "$WORK/labege.csv"
	told 'recorded: 3, recorded before: 0'
	told 'or with no donor: 3'
	proved $MURET 6
	unproved $LABEGE
	imported 0 --donor $LABEGE "$WORK/labege.csv"
	told 'or with no donor: 3'
	proved $MURET 3
	proved $LABEGE 3
done
imported 0 --donor $LABEGE "$WORK/labege.csv"
untold 'corrected'
trac alpha show LA0TEST001 >"$WORK/out"
[ "$(grep 'alpha  received from' "$WORK/out" | grep -vc 'corrected later')" = 1 ] ||
	fail "the device came more than once: $(cat "$WORK/out")"

say "of two numbers for one name a person chooses"
unproved 'Mairie de Labège'
grep -q "$LABEGE, $MURET" "$WORK/proved" || fail "not listed: $(cat "$WORK/proved")"

say "--donor is the SIRET of one donor"
imported 64 --donor 21310555400018 "$WORK/labege.csv"
told 'is not a valid SIREN or SIRET'
imported 64 --donor 'Mairie de Nulle-Part' "$WORK/labege.csv"
told '14 digits'
list two.csv 'Mairie de Muret' TW0TEST001
printf 'TW0TEST002;HP;12/03/2026;Mairie de Labège\n' >>"$WORK/two.csv"
imported 65 --donor $LABEGE "$WORK/two.csv"
told 'several donors'
imported 0 "$WORK/two.csv"
told 'Add a SIRET column'
sed -i "s/Mairie de Muret/$MURET/; s/Mairie de Labège/$LABEGE/" "$WORK/two.csv"
imported 0 "$WORK/two.csv"
untold 'no certificate'
proved $LABEGE 4
proved $MURET 4

say "a list may have the name and the SIRET, each in a column"
printf '%s\n' 'N° de série;Marque;Date de collecte;Donateur;SIRET' \
	"BO0TEST001;HP;12/03/2026;Mairie de Muret;213 103 950 00019" >"$WORK/both.csv"
imported 0 --map "$WORK/town" "$WORK/both.csv"
untold 'no certificate'
proved $MURET 5

say "what a person noted of a device stays when the list of its donor comes"
trac alpha record --quiet received serial=NO0TEST001 maker=HP origin=external date=12/03/2026 \
	donor_type=local_authority sensitivity=restricted
list noted.csv $MURET NO0TEST001
imported 0 --map "$WORK/town" "$WORK/noted.csv"
told corrected
trac alpha show --json NO0TEST001 | grep -c '"sensitivity": "restricted"' | grep -qx 2 ||
	fail "the correction lost it: $(trac alpha show --json NO0TEST001)"
proved $MURET 6

say "a list of a program is told the same"
printf '%s\n' 'kind,date,serial,maker,origin,donor_type' \
	'received,2026-03-12,PR0TEST001,HP,external,company' >"$WORK/program.csv"
imported 0 "$WORK/program.csv"
told 'trac import --donor SIRET'
imported 0 --donor $MURET "$WORK/program.csv"
proved $MURET 7

say "a household has no SIRET, and other events no donor"
printf 'kind=received\ndonor_type=individual\n' >"$WORK/household"
list household.csv '' HO0TEST001
imported 0 --map "$WORK/household" "$WORK/household.csv"
untold 'no certificate'

say "what counts for nothing for want of a year is told, with the words that add it"
TOWN=21310157900018
# gone SERIAL: came from the town, and was given to somebody
gone() {
	trac alpha record --quiet received serial="$1" maker=HP donor_type=local_authority \
		donor=$TOWN device_type=laptop date=2026-03-02
	trac alpha record --quiet data_erased serial="$1" maker=HP medium.type=ssd level=clear \
		technique=overwrite tool=nwipe verification=full \
		verification_result=success result=success date=2026-03-03
	trac alpha record --quiet audited serial="$1" maker=HP decision=reuse date=2026-03-04
	trac alpha record --quiet made_available serial="$1" maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31 date=2026-03-05
}
# certified: makes the certificate of the town, and its text
certified() {
	trac alpha proof --donor $TOWN --year 2026 --pending --out "$WORK/town.d" >"$WORK/out"
	pdftotext -layout "$WORK/town.d/proof-$TOWN-2026.pdf" "$WORK/text"
	pdftotext -raw "$WORK/town.d/proof-$TOWN-2026.pdf" - | tr -s ' \n' ' ' >"$WORK/page"
}
printed() { grep -qF -- "$1" "$WORK/page" || fail "no \"$1\" in: $(cat "$WORK/text")"; }
unprinted() { ! grep -qF -- "$1" "$WORK/page" || fail "\"$1\" in: $(cat "$WORK/text")"; }
gone AG0TEST001
gone AG0TEST002
certified
printed 'No device counts as reused yet. 2 reused devices cannot count in your reuse rate'
unprinted '0 devices'
told 'not recorded: AG0TEST001, AG0TEST002'
for serial in AG0TEST001 AG0TEST002; do
	command=$(sed -n 's/^ *trac edit //p' "$WORK/out" | sed 's/YYYY/2019/')
	[[ $command = *$serial* ]] || fail "no command for $serial: $(cat "$WORK/out")"
	# shellcheck disable=SC2086 # the words as they are printed
	trac alpha edit --quiet $command
	certified
done
printed '2 devices count as reused in 2026. Your rate: 2 ÷ the number of retired devices'
unprinted 'put in service'
printed 'AG0TEST001 laptop HP'
untold 'put in service'
unprinted 'not verified'

say "the line of a device says that its erasure was not verified, as the first page counts it"
trac alpha record --quiet received serial=AG0TEST003 maker=HP donor_type=local_authority \
	donor=$TOWN device_type=laptop date=2026-03-02
trac alpha record --quiet data_erased serial=AG0TEST003 maker=HP medium.type=ssd level=clear \
	technique=overwrite tool=nwipe verification=no_verification result=success date=2026-03-03
certified
printed 'What went wrong According to the records, no device left without a required wipe.'
printed 'For 1 erased device, the result of'
printed 'no report, not verified'

say "a later event that names no maker does not take the maker away"
trac alpha record --quiet identified serial=AG0TEST003 device_type=laptop date=2026-03-04
certified
printed 'AG0TEST003 laptop HP'

say "an inventory number is printed as the donor wrote it, also in an announcement"
trac alpha record --quiet donation_announced donor_type=local_authority donor=$TOWN count=1 \
	announced="asset_tag:MUR-0302::$TOWN" date=2026-03-01
certified
printed 'MUR-0302'
unprinted 'MUR0302'

say "what a town will give is announced, and arrives later, by its list or by hand"
# serials NAME SERIAL...: a list without a date
serials() {
	printf 'N° de série;Marque;Modèle;N° inventaire\n' >"$WORK/$1"
	for serial in "${@:2}"; do printf '%s;HP;EliteBook;M-%s\n' "$serial" "${serial#AN0TEST}"; done >>"$WORK/$1"
}
serials will.csv AN0TEST001 AN0TEST002 AN0TEST003 AN0TEST004
typed "\nno\n3\n01/03/2026\n$BLAGNAC\n" "$WORK/will.csv"
told 'When were the devices announced?'
told 'recorded: 4'
# announced COUNT ARRIVED MISSING...: the certificate says so of Blagnac
announced() {
	trac alpha proof --donor $BLAGNAC --year 2026 --pending --out "$WORK/proof" --json >"$WORK/out" ||
		fail "$(cat "$WORK/out")"
	told "\"announced\": $1,"
	told "\"arrived\": $2,"
	sed -n '/never_arrived"/,/]/p' "$WORK/out" | grep -o 'AN0TEST...' | sort | xargs >"$WORK/missing"
	[ "$(cat "$WORK/missing")" = "${*:3}" ] || fail "not only ${*:3} are missing: $(cat "$WORK/out")"
}
announced 4 0 AN0TEST001 AN0TEST002 AN0TEST003 AN0TEST004
typed "no\n3\n01/03/2026\n$BLAGNAC\n" "$WORK/will.csv"
told 'recorded: 0, recorded before: 4'
serials came.csv AN0TEST001 AN0TEST002
typed "yes\n3\n10/03/2026\n$BLAGNAC\n" "$WORK/came.csv"
told 'When did they arrive?'
told "not recorded unless you give the SIRET"
trac alpha show --json AN0TEST001 >"$WORK/out"
told '"asset_tag"'
trac alpha record --quiet received serial=AN0TEST003 maker=HP date=11/03/2026 \
	donor_type=local_authority donor="$BLAGNAC"
announced 4 3 AN0TEST004
trac alpha proof --donor $BLAGNAC --year 2026 --pending --out "$WORK/proof" >"$WORK/out"
told '--name "Mairie de ..."'

say "the event may be answered by its name, in the words of people, and with its fields"
serials named.csv AN0TEST005
typed "7\ndon annoncé\n3\n01/03/2026\n$BLAGNAC\n" "$WORK/named.csv"
told 'answer yes or no'
serials word.csv AN0TEST006
typed "annoncés\n3\n01/03/2026\n$BLAGNAC\n" "$WORK/word.csv"
announced 6 3 AN0TEST004 AN0TEST005 AN0TEST006
stocked='mise en stock lieux=boutique\nmise en stock lieu=boutique\n12/03/2026\n'
typed "oui\n$stocked" "$WORK/came.csv"
trac alpha show --json AN0TEST001 >"$WORK/out"
told '"place": "shop"'

say "without a terminal --map says it; a date of collection is not that of the announcement"
printf 'kind=don_annonce\ndonor_type=local_authority\n' >"$WORK/will.map"
list planned.csv $BLAGNAC AN0TEST007 AN0TEST007 AN0TEST008
imported 65 --map "$WORK/will.map" "$WORK/planned.csv"
told 'Specify it with --date'
imported 0 --map "$WORK/will.map" --date 2026-03-02 --json "$WORK/planned.csv"
told '"recorded": 2'
told '"repeated": 1'
announced 8 3 AN0TEST004 AN0TEST005 AN0TEST006 AN0TEST007 AN0TEST008
printf 'N° de série;Marque;SIRET\n;HP;%s\n' $BLAGNAC >"$WORK/blank.csv"
imported 65 --map "$WORK/will.map" --date 2026-03-02 "$WORK/blank.csv"
told 'Add its serial number'
trac alpha review --accept 1 serial=AN0TEST009 >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
announced 9 3 AN0TEST004 AN0TEST005 AN0TEST006 AN0TEST007 AN0TEST008 AN0TEST009
# shellcheck disable=SC2046 # a list of numbers
list long.csv $MURET $(seq -f 'LO0TEST%04g' 900)
imported 0 --map "$WORK/will.map" --date 2026-03-02 "$WORK/long.csv"
told 'recorded: 900, recorded before: 0'
trac alpha proof --donor $MURET --year 2026 --pending --out "$WORK/proof" --json >"$WORK/out"
told '"announced": 900'

say "without a year it is the present one, which is told"
now=$(date +%Y)
trac alpha record --quiet received serial=YE0TEST001 maker=HP donor_type=company \
	donor=35600000000048
trac alpha proof --donor 35600000000048 --pending --out "$WORK/proof" >"$WORK/out"
told "35600000000048, $now: 1 device"
told "covers the year $now; use --year for another one"
[ -e "$WORK/proof/proof-35600000000048-$now.pdf" ] || fail "no certificate of $now"

check_all

say "a device that is known comes once, also below hundreds of new ones"
list below.csv 'Mairie de Blagnac' BELOW00001
imported 0 --map "$WORK/town" "$WORK/below.csv"
mapfile -t serials < <(printf 'NEW%05d\n' {1..300})
list many.csv 'Mairie de Blagnac' "${serials[@]}" BELOW00001
imported 0 --map "$WORK/town" --donor $BLAGNAC "$WORK/many.csv"
told 'recorded: 301, recorded before: 0'
told 'or with no donor: 1'
trac alpha show BELOW00001 >"$WORK/out"
[ "$(grep 'alpha  received from' "$WORK/out" | grep -vc 'corrected later')" = 1 ] ||
	fail "the device came more than once: $(cat "$WORK/out")"
