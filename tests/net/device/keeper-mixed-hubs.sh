#!/usr/bin/env bash
# A hub of 1.1.0 counts by other rules than an upgraded one. A workshop accuses neither of them, and
# shows the figures of the upgraded hub. The old hub accepts the fields that it does not know.
# area: device
# cost: light
# releases: 1.1.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
need_released
BIN=${release[1.1.0]} make_authority
BIN=${release[1.1.0]} start_hubs hub spare
stop hub
start hub
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
	wait_for 30 "$name asks the hubs" grep -q 'only the logs that concern' "$WORK/$name/tracd.log"
done
stop authority

arrive alpha 5CG8401AAA 02
tell alpha 5CG8401AAA 03 medium_removed medium=WD5CG8401AAA:hdd destination=to_stock
trac alpha record -q medium_removed medium=WD5CG8401AAA:hdd recipient=beta date=2026-03-04
tell alpha 5CG8401AAA 05 made_available mode=loan recipient_type=final_user public=association \
	department=31
tell alpha 5CG8401AAA 20 returned reason=replaced exchange=yes
arrive beta 5CG8402BBB 02
for hub in hub spare; do wait_for 30 "$hub has the events" knows_all $hub alpha beta; done
indicator_is hub I03t 1
BIN=${release[1.1.0]} indicator_is spare I03t 0
BIN=${release[1.1.0]} indicator_is spare I01 2
for _ in 1 2 3 4; do indicator_is alpha I03t 1; done
if grep dishonest "$WORK/alpha/tracd.log"; then fail "a hub is accused"; fi
