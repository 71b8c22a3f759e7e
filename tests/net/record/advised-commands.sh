#!/usr/bin/env bash
# Each command that trac show advises works as printed, or once its placeholder is replaced.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# follow DEVICE WORDS [PLACEHOLDER VALUE]: runs the advised command that contains WORDS
follow() {
	local command
	trac shop show "$1" >"$WORK/shown" || true
	command=$(grep -m1 "^ *trac .*$2" "$WORK/shown") || fail "no \"$2\" in: $(<"$WORK/shown")"
	command=${command/trac/trac shop}
	if [ $# -gt 2 ]; then
		! eval "$command" </dev/null || fail "a placeholder was accepted: $command"
		command=${command/$3/$4}
	fi
	exits 0 eval "$command" </dev/null
}

# check_advice PREFIX IMEI PLACEHOLDER
check_advice() {
	local laptop=${1}000AA1 number=2 advice
	arrive "$laptop" 1
	follow "$laptop" 'record wiped'
	trac shop record tested "$laptop" failed=keyboard
	follow "$laptop" 'record repaired'
	follow "$laptop" 'record tested' "$3" passed
	! prints 'trac record' trac shop show "$laptop" || fail "the advice was followed, but remains"

	rec received "$2" 1 device_type=smartphone donor_type=company
	rec locked "$2" 2 lock=autopilot
	follow "$2" 'record unlocked'
	follow "$2" 'record reset'
	erased "$2" true

	for advice in wiped disk_destroyed 'disk_removed DESTINATION back_to_donor'; do
		laptop=${1}000BB$((number++))
		arrive "$laptop" 1
		rec disk_changed "$laptop" 2 destination=to_stock part=new
		read -ra words <<<"$advice"
		follow "$laptop" "${words[@]}"
		assert_json '.disks == []' trac shop stock --json
	done
}

check_advice 5CG1 490154203237518 OUTCOME
LC_ALL=C.UTF-8 LANGUAGE=fr check_advice 5CG2 356938035643809 RÉSULTAT
check_all
