#!/usr/bin/env bash
# Many rows need few questions to a hub, through every entrance. A number that an edit has replaced
# does not join a new arrival to the corrected device.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/api_lib.sh

START_HUB=start_public_hub network lac pont
wait_for 30 "lac knows the pages of the hub" knows_pages lac
start_api lac
token=$(new_token lac erp write)
messages() { curl -s "$PAGES/metrics" | awk '$1 == "tracd_messages_in_total" { print $2 }'; }
# asks_little COMMAND...: a question for each of 100 devices would take more than 100 messages
asks_little() {
	local before
	before=$(messages)
	exits 0 "$@"
	(($(messages) - before < 100)) || fail "$*: $(($(messages) - before)) messages"
}
serials() { for i in {1..100}; do printf '%s%07d\n' "$1" $((i * 7919)); done; }
records() {
	serials "$1" | jq -Rc '{kind: "received", serial: ., maker: "HP", type: "laptop"},
		{kind: "wiped", serial: .}'
}

say "a stream, a list, the API, a command and labels"
records 5CA | asks_little trac lac record -q -
{ say kind,serial,type && serials 5CB | sed 's/.*/received,&,laptop\nwiped,&,/'; } >"$WORK/list.csv"
asks_little trac lac import --date 2026-03-02 "$WORK/list.csv"
records 5CC >"$WORK/body"
asks_little curl -sf --oauth2-bearer "$token" --json "@$WORK/body" "$API/events"
mapfile -t devices < <(serials 5CD)
asks_little trac lac record received "${devices[@]}" maker=HP type=laptop
serials 5CA >"$WORK/devices"
asks_little trac lac label --devices "$WORK/devices" --sheet 24 -o "$WORK/labels.pdf"

say "a list notices a number that resembles one at the hub"
exits 0 trac pont record received 5CG7O12345 maker=HP type=laptop date=2026-03-01
settle
{ say kind,serial,type && serials 5CE | sed 's/.*/received,&,laptop/'; } >"$WORK/list.csv"
say received,5CG7012345,laptop >>"$WORK/list.csv"
refused 65 'looks like the known device 5CG7O12345' \
	trac lac import --date 2026-03-02 "$WORK/list.csv"

say "an arrival under a replaced number"
exits 0 trac lac record received 5CG3000BB7 maker=HP type=laptop date=2026-03-01
exits 0 trac lac record sent 5CG3000BB7 to=pont date=2026-03-03
settle
exits 0 trac pont record arrived 5CG3000BB7 date=2026-03-04
exits 0 trac pont record given 5CG3000BB7 public=low_income date=2026-03-05
settle
exits 0 trac lac edit 5CG3000BB7 serial=5CG3000BB1
for device in 5CG3000BB7 serial=5CG3000BB7; do
	refused 65 'use its number 5CG3000BB1' \
		trac lac record received $device maker=HP donor=$OTHER_DONOR donor_type=company
done
label=$(trac lac label new --json | jq -r 'first(.. | .value? // empty)')
exits 0 trac lac record received "label=$label" scope=lac type=laptop donor_type=company
assert_json '.devices[0].state == "distributed"' trac lac show 5CG3000BB1 --json
check_all
