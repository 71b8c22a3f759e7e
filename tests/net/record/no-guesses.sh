#!/usr/bin/env bash
# trac record signs only what was stated, and says what it has understood.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming already_gone repeated wrong_reason
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
record() { trac alpha record "$@"; }
understood() { refused 0 "$1" record "${@:2}"; }
has_event() { assert_json "any(.devices[].events[]; $2)" trac alpha show "$1" --json; }
one=CND7421KQX two=CND9055TRB

say "the sentence goes to standard error, also in a dry run"
understood "$one: laptop HP, received from a company" -n received $one laptop --brand HP donor=company
says $'recorded: alpha/0\nrecorded: alpha/1' record received $one $two type=laptop donor=company \
	--note 'no charger'
has_event $two '.body == {origin: "external", donor_type: "company", device_type: "laptop"}'
says 'no charger' trac alpha note $two
understood FAILED wiped $one failed
understood 'market price' -n sold $one market
understood solidarity -n sold $one $two unit_price=80
understood 'FNE indicator' -n given $one
exits 0 record wiped $two

say "these commands record nothing"
size=$(field alpha own_size)
refused 64 'Put quotes' record received PF1ABC23 model=ThinkPad T480
refused 64 'Put quotes' record received PF1ABC23 --model Surface Laptop
for word in T480 hier 80€ 1000GB Lenovo; do
	! record received PF1ABC23 $word 2>/dev/null || fail "$word has become a device"
done
refused 64 'neither a known device' record wiped yesterday
refused 64 'neither a known device' record wiped $one PF1ABC23
refused 64 'given twice' record wiped $one ${one,,}
refused 65 'given twice' record wiped $one failed result=success
refused 65 'several devices' record wiped $one $two medium.serial=WX12A3456702
refused 65 'unit_price=' record sold $one $two price=150
refused 65 'not a count' record tested $one failed=1
refused 65 'is empty' record tested $one failed=
refused 65 'not clear' record tested $one passed failed=keyboard
refused 65 'failed=FAILED' record tested $one failed
refused 65 'has no field' record tested $one passed battery=ok
refused 65 'result=RESULT' record data_erased $one
refused 65 'recipient_type' record given $one 'to=École Jules Ferry'
refused 65 'serial number or a label' record received PC8148054
refused 65 'does not apply' record given $one due=2030-01-01
refused 65 'more fields' record wiped $one --strict
refused 65 'strict mode' record given $two $one grade=a recipient_type=final_user public=everyone \
	department=31 --strict
printf 'kind,serial,date,Remarque\nwiped,%s,2026-03-02,KO\n' $one >"$WORK/list.csv"
prints 'reports a failure' eval "trac alpha import $WORK/list.csv 2>&1" || fail "the row is accepted"
field_is alpha own_size "$size" || fail "something was recorded"

say "a maker makes a number a serial number, and stays with a phone"
exits 0 record received PC8148054 maker=HP
assert_json '.devices[0].identifiers[0].kind == "serial"' trac alpha show PC8148054 --json
exits 0 record received 490154203237518 maker=Samsung
says Samsung trac alpha show 490154203237518

say "a test of an unknown type claims no list of functions, and its advice helps"
understood 'tested PC8148054 passed type=TYPE' tested PC8148054 passed
has_event PC8148054 '.body.functions_expected == 1'
exits 0 record tested PC8148054 passed type=laptop
has_event PC8148054 '.body.functions_expected == 11'

say "a repair without a part ends no defect, and its advice helps"
exits 0 record tested PC8148054 failed=keyboard
understood 'operation=OPERATION' repaired PC8148054
exits 0 trac alpha edit "$(grep -o 'alpha/[0-9]*' "$WORK/out")" operation=keyboard
understood 'all 11 functions work' tested PC8148054 passed
assert_json 'all(.warnings[]; .code != "not_working")' record refurbished PC8148054 --json

say "an id belongs to one statement"
exits 0 record wiped $one $two id=bench-7
assert_json '.recorded == 0 and .repeated == 2' record wiped $one $two id=bench-7 --json
refused 65 'differs in result' record wiped $one $two failed id=bench-7

say "the French label of each action means the same in English"
while IFS='|' read -r _ action label _; do
	label=${label# }
	assert_json ".kind == $(record --help "${action// /}" --json | jq .kind)" \
		record --help "${label% }" --json
done < <(LANGUAGE=fr record --help all | sed -n '/^| received |/,/^| disk_changed |/p')

say "the help fits one screen, and its examples work in any locale"
for language in en fr; do
	LANGUAGE=$language record --help >"$WORK/help"
	[ "$(wc -l <"$WORK/help")" -le 23 ] || fail "the help is too long"
	while read -ra words; do
		exits 0 record "${words[@]}"
	done < <(sed -En "s/ #.*//; s/XYZ/X$language/; s/=[A-Z]{7,}/=beta/; s/^  trac record //p" "$WORK/help")
	has_event "5CD1234X$language" '.kind == "weee_handed_over"'
done

check_all

say "a command that version 1.4.0 has recorded for a lot records nothing again"
open_stored lot-command 1.4.0
start alpha
assert_json '.recorded == 0 and .repeated == 2' record wiped --lot L1 medium.type=hdd \
	technique=overwrite tool=nwipe verification=full result=success date=2027-01-15 --json
