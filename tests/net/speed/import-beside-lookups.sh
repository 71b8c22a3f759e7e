#!/usr/bin/env bash
# An import that is recorded in parts, because somebody is looking devices up, has the same result.
# area: speed
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# events FIRST LAST [FIELDS]
events() {
	local fields=${3:-'"kind": "received", "origin": "external", "donor_type": "company"'}
	seq -f %05g "$1" "$2" | sed "s/.*/{$fields, \"id\": \"row-&\", \"serial\": \"5CG8&X\"}/"
}

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8123ABC
while trac alpha show 5CG8123ABC &>/dev/null; do touch "$WORK/is-reading"; done &
PIDS+=($!)
wait_for 20 "the first lookup" test -e "$WORK/is-reading"

events 1 5000 >"$WORK/events"
assert_json '.recorded == 5000 and .events[999].reference == "alpha/1000"' \
	trac alpha record --json - <"$WORK/events"
assert_json '.recorded == 0 and .repeated == 5000' trac alpha record --json - <"$WORK/events"

say "a refusal in a later part names its line, and keeps the events before it"
events 5001 7000 | sed '700s/row-05700/row-00001/' >"$WORK/events"
refused 65 'line 700' trac alpha record -q - <"$WORK/events"
field_is alpha own_size 5700 || fail "$(field alpha own_size) events"
shows alpha 5CG805699X || fail "the last accepted event is not found"

say "parts with recipients are shorter, and none is skipped"
gift='"kind": "made_available", "mode": "donation", "recipient_type": "final_user"'
events 10001 11000 "$gift"', "public": "low_income", "department": "31"' >"$WORK/events"
assert_json '.recorded == 1000 and .events[999].reference == "alpha/6699"' \
	trac alpha record --json - --confirm never_received <"$WORK/events"
[ "$(private_sql alpha 'SELECT count(*) FROM recipients')" = 1000 ] || fail "rows are missing"
check_all
