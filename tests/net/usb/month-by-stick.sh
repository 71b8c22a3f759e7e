#!/usr/bin/env bash
# A workshop without any network lives a month by a stick a week. It is admitted, records, is
# vouched for and shown at the hubs, and its bench shows the lives of devices that were sent to it.
# area: usb
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
late_clock || exit 0
STICK=$WORK/stick
mkdir "$STICK"
LINKED=(authority lille metz beta)
# now NAME WORD...: trac at the hour of this week
now() { LATE_S=$LATE_S LD_PRELOAD=$LATE trac "$@"; }
# a week passes: all clocks are set, as far as running programs have them
week() {
	local name
	for name in "${LINKED[@]}" alpha; do stop "$name"; done
	LATE_S=$((LATE_S + 7 * 86400))
	export LATE_S
	for name in "${LINKED[@]}"; do start "$name" env "LD_PRELOAD=$LATE"; done
	start alpha unshare -rn env "LD_PRELOAD=$LATE"
	for name in lille metz beta; do
		wait_for 30 "$name is linked again" links "$name"
	done
}
links() { [ "$(field "$1" links)" -gt 0 ]; }
# the stick goes to the hub, and back to the workshop
round() {
	now lille sync --quiet "$STICK"
	now alpha sync --quiet "$STICK"
}
record() { # NAME KIND SERIAL FIELD...
	local name=$1 kind=$2 serial=$3
	shift 3
	now "$name" record --quiet --kind "$kind" serial="$serial" maker=HP commune=59350 "$@"
}
history_has() { now "$1" show "$2" 2>/dev/null | grep -q -- "$3"; }

LATE_S=0
make_authority
start_hubs lille metz
trac authority member delegate lille 32 >/dev/null
make_node workshop beta --commune 59350
start beta
trac alpha init workshop --authority "$VKEY" --name alpha --title "Atelier du hangar" \
	--commune 59350 >/dev/null
start alpha unshare -rn

say "first week: it asks to be admitted, and is"
record alpha received 5CG7XWEEK0 origin=external donor_type=school
now alpha sync --quiet "$STICK"
wait_for 20 "lille has its region" prints '"region": "32"' trac lille members --json
now lille sync --quiet "$STICK"
now lille member admit alpha >/dev/null
round
field_is alpha admitted true || fail "alpha is no member after a week"
now alpha sync --sign --yes --quiet "$STICK"
round
record beta received 5CG7XSENT1 origin=external donor_type=company
sent=$(now beta record --json transfer_sent serial=5CG7XSENT1 maker=HP commune=59350 \
	recipient=alpha nature=ownership | sed -n 's/.*"id": *"\([^"]*\)".*/\1/p')

say "each week what it recorded is signed, goes to the hub, and is vouched for"
for n in 1 2 3 4; do
	week
	record alpha received "5CG7XWEEK$n" origin=external donor_type=school
	now alpha sync --quiet "$STICK"
	round    # the hub answers, and it signs
	round    # the hub has it, and vouches for it
	history_has lille "5CG7XWEEK$n" "Atelier du hangar" || fail "week $n is not known at the hub"
	wait_for 30 "metz has week $n, too" history_has metz "5CG7XWEEK$n" "Atelier du hangar"
	[ "$(field alpha published_size)" = "$(field alpha own_size)" ] || fail "week $n is not signed"
done
hears_of_both() {
	now lille sync --quiet "$STICK" && now alpha sync --quiet "$STICK" &&
		prints 'two hubs held all' now alpha doctor
}
wait_for 30 "doctor says that two hubs held all" hears_of_both

say "its bench shows the life of what was sent to it, and the hubs show that it arrived"
history_has alpha 5CG7XSENT1 'beta' || fail "alpha does not show who sends it the device"
record alpha transfer_received 5CG7XSENT1 shipment="$sent"
now alpha sync --quiet "$STICK"
round
round
wait_for 30 "beta knows that it arrived" history_has beta 5CG7XSENT1 'Atelier du hangar'
check_all
