#!/usr/bin/env bash
# A hand-over whose recipient was lost in a restore is listed as incomplete, and can be edited.
# While some are entered again, the hub keeps the other reported ones, and counts none twice. A
# restart does not change what the workshop asks of its users.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
set_date "2027-02-15 12:00"
make_authority
make_node workshop lac --commune 31555
start lac
echo 'correct horse battery staple' >"$WORK/passphrase"

# go_to DAY: restarts both nodes on that day
go_to() {
	stop lac
	stop authority
	LATE_S=$(($(date -d "$1 12:00" +%s) - EPOCHSECONDS))
	start authority
	start lac
}
# report_on DAY: the same, and waits until the authority holds the reports that are then due
report_on() {
	go_to "$1"
	wait_for 60 "the reports of $1 are written" trac lac indicators send --yes
	wait_for 60 "the reports of $1 arrive" knows_all authority lac
}
# equip SERIAL PUBLIC: hands over a new device, and notes the reference of that event
declare -A ref
equip() {
	trac lac record -q received "$1" type=laptop maker=HP donor_type=company
	trac lac record -q refurbished "$1"
	trac lac record -q given "$1" "public=$2" department=31
	ref[$1]=lac/$(($(field lac own_size) - 1))
} &>/dev/null
hub_counts() { # NUMBER STATUS
	wait_for 30 "I03 is $1, $2" \
		json_matches ".figures[0] | .numerator == $1 and .status == \"$2\"" \
		trac authority indicators I03 --year 2027 --json
}
incomplete() {
	assert_json "[.devices[].device] | sort | join(\" \") == \"$*\"" \
		trac lac stock --step incomplete --json
}
has_alert() { prints 'restored without some private data' trac lac status --json; }

equip LAC000FORGOT low_income
trac lac household LAC000FORGOT --forget >/dev/null
report_on 2027-03-15
equip LAC000000A low_income
trac lac backup --keys --passphrase-file "$WORK/passphrase" "$WORK/backup" >/dev/null
equip LAC000000B low_income
equip LAC000000C low_income
equip LAC000000D low_income
report_on 2027-04-03
hub_counts 5 exact
equip LAC000000E low_income
equip LAC000000F low_income
wait_for 60 "the authority has the hand-overs" knows_all authority lac

say "after a restore, the lost recipients are listed, but not a forgotten one"
stop lac
rm -rf "${WORK:?}/lac" "$WORK/lac.fence"
trac lac restore --keys "$WORK/backup" --passphrase-file "$WORK/passphrase" >/dev/null
start lac
wait_for 90 "the losses are reported" has_alert
incomplete LAC000000{B,C,D,E,F}
refused 65 "was forgotten" trac lac edit "${ref[LAC000FORGOT]}" public=everyone

say "a restart keeps the list and the alert; a reload ends the alert for good"
go_to 2027-04-04
has_alert || fail "the restart has ended the alert"
trac lac reload >/dev/null
go_to 2027-04-05
! has_alert || fail "the alert is back"
incomplete LAC000000{B,C,D,E,F}

say "an edit adds an unreported household, and does not repeat a reported one"
trac lac edit LAC000000E mode=donation public=low_income >/dev/null
trac lac edit LAC000000B mode=donation public=low_income >/dev/null
incomplete LAC000000{C,D,F}
report_on 2027-05-12
hub_counts 5 at_least # March keeps its totals, which have more than a new one would.
assert_json '.workshops[0].missing | test("2 hand-overs of past months")' \
	trac authority workshops --json

say "a household that is completed after the report of its month is added"
trac lac edit LAC000000F mode=donation public=low_income >/dev/null
report_on 2027-05-13
hub_counts 6 at_least

say "an undo and a new hand-over, or a new serial number, do not repeat a household either"
trac lac undo "${ref[LAC000000C]}" >/dev/null
trac lac record -q given LAC000000C public=low_income date=2027-03-15 &>/dev/null
trac lac edit LAC000000D serial=LAC000000Z >/dev/null
incomplete LAC000000Z
report_on 2027-06-03
hub_counts 6 at_least

say "once the month is complete again, the hub has the workshop's own count"
trac lac edit LAC000000Z mode=donation public=everyone >/dev/null
incomplete
report_on 2027-07-03
hub_counts 6 exact
check_all
