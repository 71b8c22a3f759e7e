#!/usr/bin/env bash
# An arrival from a donor at the addressee of an open shipment is questioned. Once it is confirmed,
# it is a new donation, which needs a new wipe. Only an arrival from the network is a reception.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
exec </dev/null
network alpha beta

later=5CG7101AAA same_day=8CC7102BBB collected=CND7104DDD shipped=2UA7105EEE
donated=("$later" "$same_day" "$collected")
for s in "${donated[@]}" $shipped; do
	arrive alpha "$s" 02
	wipe alpha "$s" 03 success
	tell alpha "$s" 05T15:00 transfer_sent recipient=beta nature=ownership
done
settle

say "a script is told to record the arrival of the shipment, which keeps the wipe"
refused 65 "trac record arrived $shipped" trac beta record received serial=$shipped
trac beta record --quiet --strict arrived $shipped date=2026-03-07
data_is beta $shipped erased

say "the addressee confirms donations"
confirming open_shipment
arrive_other beta $later 07
arrive_other beta $same_day 05T17:00
tell beta $collected 06 collected donor=$OTHER_DONOR donor_type=company origin_commune=31254 \
	count=1 waste_status=product
arrive_other beta $collected 07
settle

for s in "${donated[@]}"; do data_is beta "$s" to_erase; done
assert_json '.held == 4 and .with_data == 3' trac beta stock --json
assert_json '.held == 0' trac alpha stock --json
indicator_is hub I01 7
assert_json '.erased == 4' certificate alpha "${donated[@]}" $shipped
assert_json '.arrived == 3 and .erased == 0' trac beta certificate --donor $OTHER_DONOR \
	--year 2026 -o "$WORK/other" --json
check_all
