#!/usr/bin/env bash
# The certificate of a town, read by its mayor, who knows neither workshops nor this program: each
# sentence is true by itself, and what the program advises never hides a device.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=UTC COLUMNS=100

TOWN=21310395000019
make_authority
make_node workshop alpha --commune 31555
start alpha
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
untold() { ! grep -qF -- "$1" "$WORK/out" || fail "\"$1\" in: $(cat "$WORK/out")"; }
printed() { grep -qF -- "$1" "$WORK/page" || fail "no \"$1\" in: $(cat "$WORK/text")"; }
unprinted() { ! grep -qF -- "$1" "$WORK/page" || fail "\"$1\" in: $(cat "$WORK/text")"; }
# certified: makes the certificate of the town, its text as one line in $WORK/page
certified() {
	trac alpha proof --donor $TOWN --year 2026 --pending --out "$WORK/town" \
		>"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
	pdftotext -layout "$WORK/town/proof-$TOWN-2026.pdf" "$WORK/text"
	tr -s ' \n' ' ' <"$WORK/text" >"$WORK/page"
}
# came SERIAL DATE FIELD=VALUE...: as a list of the town has it, which says no type
came() {
	trac alpha record --quiet received serial="$1" maker=HP donor_type=local_authority \
		donor=$TOWN date="$2" "${@:3}"
}
gone() {
	trac alpha record --quiet made_available serial="$1" maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31 date=2026-03-05
}

say "no type is advised that nobody recorded: it would make a device one without data"
came MA0TEST001 2026-03-02
came MA0TEST002 2026-03-02 device_type=laptop
gone MA0TEST001
gone MA0TEST002
certified
told ' type=TYPE year=YYYY'
told 'TYPE is one of desktop, laptop, tablet'
untold 'type=other '
if trac alpha record identified serial=MA0TEST001 maker=HP device_type=TYPE >"$WORK/out" 2>&1
then fail "a type that nobody filled in is recorded"; fi
trac alpha record --quiet identified serial=MA0TEST001 maker=HP device_type=laptop date=2026-03-02
certified
told 'trac edit MA0TEST001 year=YYYY'

say "what left is never told as kept at the workshop, whatever its type, nor is what is on its way"
came MA0TEST003 2026-03-02
gone MA0TEST003
certified
printed '3 left without a recorded wipe (disks unknown)'
printed 'MA0TEST001, MA0TEST002, MA0TEST003'
printed 'LEFT WITHOUT A RECORDED WIPE'
unprinted 'no recorded wipe yet'
untold 'workshop keeps'
untold 'kept at a workshop'
came MA0TEST004 2026-03-02
certified
printed '1 no recorded wipe yet, at the workshop MA0TEST004'
trac alpha record --quiet transfer_sent serial=MA0TEST004 maker=HP recipient=authority \
	nature=possession date=2026-03-04
certified
printed '1 no recorded wipe yet, at a workshop or on'

say "the first figure says how many came in that year, where others are in the certificate too"
unprinted 'arrived in 2026'
printed ' devices arrived '
came MA0TEST005 2025-03-02 device_type=laptop
gone MA0TEST005
certified
printed 'of which 4 arrived in 2026'
printed "1 device was donated or retired in an earlier year, and also appears in that year"

say "what is erased in part is not erased, and no other sentence calls it so"
erased() {
	trac alpha record --quiet data_erased serial="$1" maker=HP "${@:2}" level=clear \
		technique=overwrite tool=nwipe verification=full verification_result=success \
		result=success date=2026-03-03
}
came MA0TEST006 2026-03-02 device_type=laptop
trac alpha record --quiet identified serial=MA0TEST006 maker=HP device_type=laptop \
	medium.serial=MADISK0001 medium.type=hdd date=2026-03-02
erased MA0TEST006 medium.type=ssd
certified
printed ' 0 '
printed '1 device does not count as erased: only some of its disks have a recorded wipe.'
unprinted 'For 1 erased device'
erased MA0TEST006 medium.serial=MADISK0001 medium.type=hdd
certified
printed 'For 1 erased device, the workshop declared the wipe'
unprinted 'does not count as erased'

say "a certificate that is made again says so, and its bundle is not taken for a forgery"
certified
told 'its proof file replace earlier ones'
cp "$WORK/town/proof-$TOWN-2026.pdf" "$WORK/first.pdf"
certified
# rejects_bundle WORDS BUNDLE: trac verify refuses the first PDF with this bundle
rejects_bundle() {
	local status=0
	"$BIN/trac" verify "$WORK/first.pdf" --bundle "$2" --authority "$VKEY" >"$WORK/out" 2>&1 ||
		status=$?
	[ "$status" = 2 ] || fail "exit $status: $(cat "$WORK/out")"
	told "$1"
}
rejects_bundle 'made at different times. Use the two files that you received together' \
	"$WORK/town/proof-$TOWN-2026.bundle"
OTHER=21310555400017
trac alpha record --quiet received serial=MA0TEST101 maker=HP donor_type=local_authority \
	donor=$OTHER date=2026-03-02
trac alpha proof --donor $OTHER --year 2026 --pending --out "$WORK/town" >"$WORK/out"
untold 'its proof file replace'
rejects_bundle 'or was changed' "$WORK/town/proof-$OTHER-2026.bundle"

say "who got the certificate learns whose key it takes, and where to get it"
printed "Ask Authority for the network"
printed "$VKEY"
status=0
"$BIN/trac" --home "$WORK/none" verify "$WORK/first.pdf" >"$WORK/out" 2>&1 || status=$?
[ "$status" = 78 ] || fail "exit $status: $(cat "$WORK/out")"
told '--authority KEY'
told 'authority for the key'
untold 'does not exist'
untold 'trac init'

say "a disk that was taken out first and wiped then is erased"
OTHER=21310254400011
trac alpha record --quiet received serial=MA0TEST020 maker=HP donor_type=local_authority \
	donor=$OTHER device_type=laptop date=2026-03-02
trac alpha record --quiet identified serial=MA0TEST020 maker=HP device_type=laptop \
	medium=WXA1A22334455:hdd:1TB date=2026-03-03
trac alpha record --quiet medium_removed serial=MA0TEST020 maker=HP medium=WXA1A22334455:hdd \
	date=2026-03-04
trac alpha record --quiet data_erased medium=WXA1A22334455:hdd level=clear technique=overwrite \
	tool=nwipe verification=full result=success date=2026-03-05
trac alpha proof --donor $OTHER --year 2026 --pending --out "$WORK/other" >"$WORK/out" 2>&1
pdftotext -layout "$WORK/other/proof-$OTHER-2026.pdf" "$WORK/text"
tr -s ' \n' ' ' <"$WORK/text" >"$WORK/page"
printed 'WXA1A22334455: erased on'
unprinted 'NOT ERASED'
unprinted 'ERASURE BELOW'
unprinted 'no recorded wipe yet'

say "what an earlier trac scan left unrecorded is told before a certificate lacks it"
export XDG_STATE_HOME=$WORK/state
certified
untold 'trac scan'
left_by_scan alpha MA0TEST007 MA0TEST008
certified
[[ $(head -n 1 "$WORK/out") = '2 events entered in trac scan are not recorded yet'* ]] ||
	fail "not told first: $(cat "$WORK/out")"
timeout 60 tests/lib/typist.py yes quit -- "$BIN/trac" --home "$WORK/alpha" scan >"$WORK/scan"
certified
untold 'trac scan'

check_all
