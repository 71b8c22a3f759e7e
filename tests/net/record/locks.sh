#!/usr/bin/env bash
# A locked device is not called refurbished until it is unlocked. Released hubs relay such events.
# area: record
# cost: light
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

record() { exits 0 trac shop record "$1" serial=5CG0LOCK01 maker=HP date="2026-03-$2" "${@:3}"; }
# is LOCKS VERDICT NODE
is() {
	assert_json ".devices[0] | .locks == $1
		and (.verdicts[] | select(.rule == \"refurbished\").verdict == \"$2\")" \
		trac "$3" show --json 5CG0LOCK01
}
old() { local BIN=${release[0.3.0]}; "$@"; }
figures() {
	trac "$1" indicators I01 I02 --from 2026-03 --to 2026-03 --json |
		jq -c '[.figures[].numerator]'
}

make_authority
make_node workshop shop --commune 31555
start shop
record received 01 origin=external donor_type=company device_type=screen
record tested 02 grid=standard grid_version=1 functions_expected=3 \
	results=power:success,display:success,ports:success
record refurbished_declared 03
is '[]' true shop

say "locks are recorded and released one by one, or all together"
record locked 04 lock=autopilot
record locked 04 lock=mdm,firmware_password
is '["autopilot", "mdm", "firmware_password"]' false shop
says 'Locked: Windows Autopilot, MDM' trac shop show 5CG0LOCK01
assert_json '.devices[0].locked' trac shop stock --json
says 'locked' trac shop stock
record unlocked 05 lock=mdm
is '["autopilot", "firmware_password"]' false shop
refused 65 autopilot trac shop record locked serial=5CG0LOCK01 maker=HP --strict

say "a released hub stores the events, and computes the same stage and indicators"
next_port
old trac lille init hub --authority "$VKEY" --name lille --peer "$JOIN" \
	--listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" >/dev/null
old trac lille member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
old start lille
old wait_for 20 "the hub has all events" field_is lille entries 6
old assert_json '.devices[0] | .state == "refurbished" and (.events | length) == 6' \
	trac lille show --json 5CG0LOCK01
agree() { [ "$(old figures lille)" = "$(figures authority)" ]; }
wait_for 20 "the indicators agree" agree

say "after its upgrade, the hub understands them"
stop lille
start lille
is '["autopilot", "firmware_password"]' false lille
record unlocked 06
is '[]' true shop
assert_json '.devices[0].locked == false' trac shop stock --json
check_all
