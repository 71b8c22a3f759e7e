#!/usr/bin/env bash
# A refused event leaves the private database as it was, whether the event or the disk is at fault.
# The API answers 503 if the node is at fault.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
. tests/net/api_lib.sh
confirming never_received

build_obstacles
dump() {
	private_sql shop "SELECT * FROM texts; SELECT hex(event) FROM recipients;
		SELECT * FROM requests; SELECT * FROM request_steps; SELECT * FROM open_requests;
		SELECT * FROM request_corrections; SELECT * FROM unmatched_hand_overs;
		SELECT * FROM household_communes; SELECT * FROM saved_answers"
}
is_unchanged() { [ "$(dump)" = "$before" ] || fail "$(diff <(echo "$before") <(dump))"; }
# refused_by_disk COMMAND...: tracd cannot flush its journal, and stops
refused_by_disk() {
	before=$(dump)
	ln -s "$WORK/shop/store/journal" "$OBSTACLES/flush"
	"$@"
	wait "$(pid_of shop)" || true
	rm "$OBSTACLES/flush"
	start shop env "LD_PRELOAD=$PRELOAD"
	is_unchanged
}
state_is() {
	json_matches "any(.requests[]; .state == \"$1\")" trac shop requests --json "${@:2}" ||
		fail "the request is not $1"
}
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop env "LD_PRELOAD=$PRELOAD"
trac shop record -q need_requested need=n-7f3a9c99 device_type=laptop public=low_income
gift=("${GIFT[@]}" serial=5CG7777777 need=n-7f3a9c99 'person=Lea Roux' 'lot=dupont 12')
undo=(record -q corrected target=shop/1 reason=did_not_occur)

say "a hand-over, a request and an undo that the disk refuses"
refused_by_disk refused 74 'cannot write the journal' trac shop "${gift[@]}"
state_is waiting
refused_by_disk exits 74 trac shop record need_requested need=n-7f3a9c00 device_type=laptop \
	public=low_income
trac shop "${gift[@]}"
state_is met --closed
refused_by_disk exits 74 trac shop "${undo[@]}"
state_is met --closed

say "an undo that tracd refuses after it has found the request"
before=$(dump)
refused 65 'is not about the device' trac shop "${undo[@]}" serial=5CG0000001 maker=HP
is_unchanged

say "if the private database fails after the journal, the change is made later"
ln -s "$WORK/shop/bench/private.db-wal" "$OBSTACLES/flush"
trac shop "${undo[@]}"
rm "$OBSTACLES/flush"
state_is waiting

say "the API"
authorization="Authorization: Bearer $(new_token shop erp write)"
post() {
	curl_answers "$1" POST /events -H "$authorization" -H 'Content-Type: application/json' \
		-d '[{"kind":"received","serial":"5CG1000001","maker":"HP","donor_type":"school"}]'
}
start_api shop
refused_by_disk post 503
mv "$WORK/shop/tracd.conf" "$WORK/tracd.conf"
mkdir "$WORK/shop/tracd.conf"
post 503
refused 78 tracd.conf trac shop record received serial=5CG1000001 maker=HP donor_type=school
receive shop 5CG1000002 # This event has its own commune.
rmdir "$WORK/shop/tracd.conf"
mv "$WORK/tracd.conf" "$WORK/shop"
post 200
check_all
