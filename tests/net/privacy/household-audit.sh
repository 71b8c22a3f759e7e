#!/usr/bin/env bash
# An auditor is told of every way in which a workshop has changed a hand-over, and of no other.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

serial=5CG7AUDIT1
# lend PUBLIC DATE ID
lend() {
	trac alpha record -q made_available serial=$serial maker=HP mode=loan department=31 \
		recipient_type=final_user public="$1" date="$2" id="$3"
}
undo() { trac alpha record -q corrected target="$1" reason=did_not_occur; }
id() { printf '%032x' "$1"; }
# audit_says LIST: the value of "corrected" for each hand-over of the device
audit_says() {
	trac alpha household --audit "$WORK/audit" $serial >/dev/null
	assert_json "all(.events[]; .holds) and (.events | sort_by(.time) | map(.corrected)) == $1" \
		trac alpha household --check "$WORK/audit" --json
}

make_authority
make_node workshop alpha --commune 31555
start alpha
trac alpha record -q received serial=$serial maker=HP origin=external donor_type=school \
	device_type=screen date=2026-01-05

say "a hand-over as it was first recorded"
lend everyone 2026-02-10 "$(id 1)"
audit_says '[false]'

say "undone, and recorded again with a later or an earlier date"
undo "$(id 1)"
lend low_income 2026-02-11 "$(id 2)"
audit_says '[true]'
undo "$(id 2)"
lend low_income 2026-02-09 "$(id 3)"
audit_says '[true]'

say "the hand-over after a return is another one"
trac alpha record -q returned serial=$serial maker=HP reason=loan_ended date=2026-03-02
lend everyone 2026-04-01 "$(id 4)"
audit_says '[true, false]'

say "an edit"
trac alpha household $serial public=low_income >/dev/null
audit_says '[true, true]'
