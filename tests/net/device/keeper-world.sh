#!/usr/bin/env bash
# Three workshops with forgotten shipments and mistyped serial numbers agree with the truth.
# usage: world.sh [FIRST:END]    the seeds; make sim-long runs 0:1000
# area: device
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
# A mistyped serial number contradicts the history of the device that has it.
confirming never_received not_arrived already_gone foreign_disk disputed not_counted \
	held_elsewhere already_here still_away open_shipment leaves_again
network alpha beta gamma
PYTHONDONTWRITEBYTECODE=1 tests/world/three_workshops.py "$BIN" "$WORK" "${1:-0:40}" ||
	fail "see above"
check_all
