#!/usr/bin/env bash
# Devices that a standalone workshop passed to a member count once after it joins, and keep
# their wipe.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network beta
trac lac init standalone --name "Atelier du Lac" --commune 31555 >/dev/null
start lac

all=(5CG8101ABC 5CG8102ABC 5CG8103ABC)
for s in "${all[@]}"; do
	arrive lac "$s" 02
	wipe lac "$s" 03 success
	tell lac "$s" 04 refurbished_declared
done
tell lac 5CG8101ABC 10 transfer_sent recipient=beta nature=ownership
tell lac 5CG8102ABC 10 made_available mode=donation recipient_type=intermediary public=association \
	department=31
for s in 5CG8101ABC 5CG8102ABC; do
	tell beta $s 12 received origin=external donor_type=refurbisher device_type=laptop
	give beta $s 15
done
trac lac join --yes "$(trac authority invite lac --quiet)" >/dev/null
WORKSHOPS+=(lac)
settle
indicator_is hub I01 3
indicator_is beta I03t 2
assert_json '.erased == 3 and .left_with_data == [] and .distributed == 2' \
	certificate lac "${all[@]}"
assert_json '.disputes == []' trac hub disputes --json
check_all
