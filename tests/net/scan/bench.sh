#!/usr/bin/env bash
# Work at the bench: labels that a camera can read, the scan dialogue through a
# pipe, and one event for a whole lot with exceptions.
# area: scan
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming unknown_recipient

make_authority
make_node workshop alpha --commune 31555
start alpha

say "labels are read back from their picture"
# code_of FILE: reads the QR code, like a camera
code_of() {
	rsvg-convert -w 600 "$1" -o "$WORK/code.png"
	zbarimg -q --raw "$WORK/code.png" 2>/dev/null
}
for value in 5CG7XK2001 352099001761481 00112233445566778899AABBCCDDEEFF; do
	trac alpha label "$value" --svg "$WORK/label.svg" >"$WORK/out"
	[ "$(code_of "$WORK/label.svg")" = "TRAC:$value" ] || fail "the code of $value is another"
	grep -q "^$value/.$" "$WORK/out" || fail "no check character: $(cat "$WORK/out")"
done
trac alpha label new --svg "$WORK/label.svg" >"$WORK/out"
new=$(head -n 1 "$WORK/out")
label=${new//-/}
[ "$(code_of "$WORK/label.svg")" = "TRAC:$label" ] || fail "the code of $new is another"
trac alpha label --as-is TRAC-UNDO --svg "$WORK/label.svg" >/dev/null
[ "$(code_of "$WORK/label.svg")" = TRAC-UNDO ] || fail "a command is coded otherwise"
grep -q '█▀▀▀▀▀█' <(trac alpha label "$value") || fail "no blocks on the terminal"
grep -q '##############' <(LC_ALL=C trac alpha label "$value") || fail "no ## without UTF-8"

say "and from sheets of labels"
# codes FILE COLUMNS ROWS LEFT TOP STEP WIDTH HEIGHT: reads each label of the first page alone, as
# a camera would; measures in tenths of a millimetre, at 254 dots an inch
codes() {
	local file=$1 row column
	shift
	for ((row = 0; row < $2; row++)); do
		for ((column = 0; column < $1; column++)); do
			pdftoppm -r 254 -l 1 -x $(($3 + column * $5)) -y $(($4 + row * $7)) -W "$6" -H "$7" \
				-png -singlefile "$file" "$WORK/cut"
			zbarimg -q --raw "$WORK/cut.png" 2>/dev/null || echo none
		done
	done
}
listed() { tr -d ' ",' <"$WORK/out" | sed -n 's/^code://p'; }
trac alpha label new --count 22 --sheet 24 --from 3 --pdf "$WORK/24.pdf" --json >"$WORK/out"
cmp <(codes "$WORK/24.pdf" 3 8 0 5 700 700 370) <(printf 'none\nnone\n' && listed) ||
	fail "a code of 24 is not read"
site=https://trac.atelier.example/appareils/lot-de-2026
printf 'public_url = "%s"\n' "$site" >>"$WORK/alpha/tracd.conf"
printf '%s\n' 'N° de série;Modèle' '5CG7XK2001;EliteBook' 'inconnu;Latitude' 'PF0L0001;ThinkPad' \
	>"$WORK/list.csv"
status=0
trac alpha label --devices "$WORK/list.csv" --sheet 65 --pdf "$WORK/65.pdf" --json \
	>"$WORK/out" 2>"$WORK/err" || status=$?
[ "$status" = 65 ] || fail "a row without a serial: exit $status"
grep -q 'the first is row 3' "$WORK/err" || fail "not told: $(cat "$WORK/err")"
cmp <(codes "$WORK/65.pdf" 2 1 47 107 406 381 212) <(listed) || fail "a code of 65 is not read"
listed | grep -qx TRAC:5CG7XK2001 || fail "an unknown serial has another code"
grep -q 'not recorded on this node: 2' "$WORK/err" || fail "not told: $(cat "$WORK/err")"
trac alpha label nouveau --count 24 --sheet 65 --pdf "$WORK/65.pdf" --json >"$WORK/out"
cmp <(codes "$WORK/65.pdf" 5 4 47 107 406 381 212 | head -n 20) <(listed | head -n 20) ||
	fail "an address on 65 is not read"
listed | grep -q "^$site/d/.........$" || fail "the code of a new label is no address"
trac alpha label --devices "$WORK/list.csv" --sheet 24 --pdf "$WORK/24.pdf" >/dev/null 2>&1 || true
grep -q EliteBook <(pdftotext "$WORK/24.pdf" -) || fail "the model is not on the label"
printf '%s\n' 'N° de série;Modèle' '5CG7XK2001;Écran Łódź 15,6″ « école »' \
	"5CG7XK2002;$(printf 'Modèle%.0s' {1..18})" >"$WORK/list.csv"
trac alpha label --devices "$WORK/list.csv" --sheet 24 --pdf "$WORK/24.pdf" >/dev/null 2>&1
pdftotext "$WORK/24.pdf" "$WORK/out"
tr '\n ' '  ' <"$WORK/out" | grep -q 'Écran Lódz 15,6" « école »' || fail "$(cat "$WORK/out")"
grep -q '[.][.][.]$' "$WORK/out" || fail "a long name is in small print: $(cat "$WORK/out")"

# scan LINE...: runs the dialogue; its output is in $WORK/out
scan() { printf '%s\n' "$@" | trac alpha scan --lot BENCH-1 >"$WORK/out" 2>&1; }
said() { grep -q -- "$1" "$WORK/out" || fail "not said: $1; but: $(tail -c 2000 "$WORK/out")"; }

say "a device is received, identified and wiped by scanning"
scan 5CG7XK2001 HP received '' company '' laptop '' || fail "$(cat "$WORK/out")"
said 'recorded: 1 event'
field_is alpha own_size 1 || fail "not one event"
scan TRAC:5CG7XK2001 identified '' HP 'EliteBook 840' WD-0001 nvme 256GB '' quit
said 'LAPTOP HP, serial 5CG7XK2001'
said 'Received at .*; data: unknown'
said 'last: .*, received'
scan 5CG7XK2001 data_erased '' '' crypto_erase nwipe full success '' ||
	fail "$(cat "$WORK/out")"
said 'data erased (NVMe, crypto erase' # The pipe has stated no number.
said 'data: to be erased'
trac alpha show --detail 5CG7XK2001 >"$WORK/out"
said 'data: erased'
field_is alpha own_size 3 || fail "not three events"

say "a label, a double scan, what is taken back"
# as a scanner for French keyboards types the address on an English computer
typed=$(tr '1234567890aqzwmAQZWM./:-' '!@#$%^&*()qawz;QAWZ:<>.6' <<<"https://trac.example/d/$label")
scan "$typed" received '' company '' tablet "$label" stocked storeroom \
	"$label" "$label" '<' TRAC-UNDO '' quit
said 'earlier event for this device is still waiting'
said 'already selected'
said 'Undone'
trac alpha show --detail "$typed" >"$WORK/out"
said 'held by: .*alpha'
trac alpha show --detail "TRAC:$label" >"$WORK/out"
said 'held by: .*alpha'
field_is alpha own_size 4 || fail "what was taken back is recorded: $(field alpha own_size)"
scan "${new%?}$([ "${new: -1}" = 0 ] && echo 1 || echo 0)" quit
said 'check character is wrong'
status=0
scan 5CG7XK2001 stocked shop || status=$?
[ "$status" = 64 ] || fail "events that were not sent: exit $status"
said 'pending events (1) were not recorded'
field_is alpha own_size 4 || fail "what was not sent is recorded"

status=0
scan 5CG7XK2009 HP received '' || status=$?
[ "$status" = 64 ] || fail "lines that end within an event: exit $status"
said 'in the middle of an event for device 5CG7XK2009'
field_is alpha own_size 4 || fail "half an event is recorded"

say "what was scanned in one breath keeps its order"
scan 5CGORDER01 HP received '' company '' laptop 5CGORDER01 audited reuse '' \
	5CGORDER01 stocked '' 5CGORDER01 graded a \
	5CGORDER01 transfer_sent 13002526500013 ownership \
	5CGORDER01 lost loss '' ||
	fail "$(cat "$WORK/out")"
said 'recorded: 6 events'
trac alpha show 5CGORDER01 --json | grep -o '"kind": "[a-z_]*"' | sed 's/.*: //' | tr -d '"' |
	grep -v serial | xargs >"$WORK/out"
said 'received audited stocked graded transfer_sent lost$'

say "in French"
printf '%s\n' 5CG7XK2001 test_fonctionnel '<' '<' quitter |
	LANGUAGE=fr trac alpha scan >"$WORK/out"
said "numéro de série (?.: aide)"
said 'PORTABLE HP'
said '  1.alimentation, .*3.clavier'
said 'ne marche pas.? Plusieurs.: 1,2 (0.: tout marche)'

say "one event for a lot, but for two"
for i in 1 2 3 4 5; do
	printf '{"kind":"received","serial":"PF0L000%s","maker":"Lenovo","origin":"external",' "$i"
	printf '"donor_type":"company","device_type":"laptop","lot":"Mairie-7"}\n'
done | trac alpha record - --quiet
trac alpha record --kind transfer_sent serial=PF0L0005 maker=Lenovo recipient=beta \
	nature=ownership >/dev/null
size=$(field alpha own_size)
trac alpha record stocked --lot mairie-7 --except PF0L0002 place=shop --dry-run >"$WORK/out"
said 'left out: PF0L0002: excepted'
said 'would be recorded'
field_is alpha own_size "$size" || fail "a dry run records"
status=0
trac alpha record stocked --lot mairie-7 --except PF0L9999 place=shop >"$WORK/out" 2>&1 || status=$?
[ "$status" = 65 ] || fail "an exception that is not in the lot: exit $status"
said 'PF0L9999'
status=0
trac alpha record stocked --lot mairie-7 place=moon >"$WORK/out" 2>&1 || status=$?
[ "$status" = 65 ] || fail "a bad value: exit $status"
said 'nothing was recorded'
status=0
trac alpha record stocked --lot mairie-8 place=shop >"$WORK/out" 2>&1 || status=$?
[ "$status" = 1 ] || fail "a lot that nobody knows: exit $status"
field_is alpha own_size "$size" || fail "a refusal records"
trac alpha record stocked --lot mairie-7 --except PF0L0002 place=shop >"$WORK/out"
added=$(($(field alpha own_size) - size))
said "$added event"
said 'left out: PF0L0005: the device is on its way'
[ "$added" = 3 ] || fail "$added events for the lot"
trac alpha record stocked --lot mairie-7 --except PF0L0002 place=shop >"$WORK/out"
field_is alpha own_size $((size + added)) || fail "the repeated command recorded again"
grep -q 'put in stock' <(trac alpha show --detail PF0L0001) || fail "PF0L0001 is not in stock"
! grep -q 'put in stock' <(trac alpha show --detail PF0L0002) || fail "the exception is in stock"

say "a whole lot is received"
trac alpha record transfer_received --lot mairie-7 >"$WORK/out"
said 'left out: PF0L0001: no shipment of the device'
said '1 event recorded'
grep -q 'transfer received' <(trac alpha show --detail PF0L0005) || fail "PF0L0005 was not received"
check_all
