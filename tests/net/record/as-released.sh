#!/usr/bin/env bash
# Every action, at every entrance, records what version 1.5.0 did, except for the listed changes.
# usage: as-released.sh [ENTRANCE...]    see tests/world/steps.py
#        as-released.sh --list           prints their names
# OLD: the directory of other programs to compare with, such as those before a rewrite
# area: record
# cost: waiting split
# releases: 1.5.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
if [ "${1:-}" = --list ]; then
	sed -n '/^TAKERS = /,/]/p' tests/world/steps.py | grep -oE '[A-Z][a-z][A-Za-z]*'
	exit
fi
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris
need_released
new=$BIN BIN=${OLD:-${release[1.5.0]}}

make_authority
make_node workshop shop --commune 31555
trac shop scope all >/dev/null
make_node workshop beta --commune 31555
start beta
# This is the device of the story "shipment".
receive beta 5CG117AAA7
trac beta record sent 5CG117AAA7 to=shop date=2026-03-01 -q
wait_for 60 "the shipment is known" knows_all authority beta
stop beta
stop authority

# A copy of a node that has run would be in quarantine. So the template has never run. One USB drive
# brings it the list of members, and a second one the shipment.
mkdir -p "$WORK"/template/drive{1,2}
cp -a "$WORK/shop" "$WORK/template/home"
sync_drives() {
	start "$1"
	for drive in "${@:2}"; do trac "$1" sync "$WORK/template/$drive" --yes >/dev/null; done
	stop "$1"
}
sync_drives shop drive1
sync_drives authority drive1
cp -a "$WORK/template/drive1" "$WORK/template/spare"
sync_drives shop spare drive2
sync_drives authority drive2
NETWORK=$NETWORK tests/world/released.py "$BIN" "$new" "$WORK/template" "$@"
