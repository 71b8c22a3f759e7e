#!/usr/bin/env bash
# A hub understands what the form "Edit" records, a closed delivery, and waste that was not
# weighed. It agrees with the workshop on each device.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
make_authority
start_hubs hub
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
done

arrive alpha 5CG84O1AAA 02
wipe alpha 5CG84O1AAA 03 success
give alpha 5CG84O1AAA 04
tell alpha 5CG8402BBB 02 received donor=$DONOR donor_type=local_authority device_type=laptop \
	in_service_on=2022 lot=LOT-1
wipe alpha 5CG8402BBB 02 success
arrive alpha 5CG8403CCC 02
wipe alpha 5CG8403CCC 03 success
tell alpha 5CG8404DDD 01 donation_announced donor=$DONOR donor_type=local_authority count=1
arrive beta 5CG8405EEE 02
wait_for 30 "alpha knows the device of beta" shows alpha 5CG8405EEE received
PYTHONDONTWRITEBYTECODE=1 tests/net/web/edit_plain.py "$BIN" "$WORK/alpha" || fail "see above"
wait_for 30 "the hub has the events" knows_all hub alpha

for node in hub alpha; do
	device_is() { assert_json "(.devices | length) == 1 and (.devices[0] | $2)" trac $node show "$1" --json; }
	device_is 5CG8491AAA '.state == "distributed" and .data == "erased" and .alarms == []
		and any(.events[]; .body.model == "ProBook 450" and .notes == [])'
	device_is 5CG84O1AAA '.state == "unknown" and .data == "unknown"'
	device_is 5CG8402BBB '.data == "erased" and [.events[] | select(.kind == "received"
		and .notes != ["corrected"]) | .body.in_service_on] == ["2016"]'
	device_is 5CG8403CCC '.state == "weee"'
	device_is 5CG8404DDD '.state == "announced"'
	assert_json '.figures[0].numerator == 1' trac $node indicators I21 --json
	assert_json '.figures[0].numerator == 4' trac $node indicators I01 --json
done
