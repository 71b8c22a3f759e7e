#!/usr/bin/env bash
# A locked device is not called refurbished until it is unlocked.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"

record() { exits 0 trac shop record "$1" serial=5CG0LOCK01 maker=HP date="2026-03-$2" "${@:3}"; }
# is LOCKS VERDICT NODE: the lookup has that verdict, and I02c agrees
is() {
	assert_json ".devices[0] | .locks == $1
		and (.verdicts[] | select(.rule == \"refurbished\").verdict == \"$2\")" \
		trac "$3" show --json 5CG0LOCK01
	local count=0
	[ "$2" = false ] || count=1
	assert_json "(.figures[0].numerator // 0) == $count" trac "$3" indicators I02c --json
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
wait_for 20 "the authority has all events" field_is authority entries 6
is '["autopilot", "firmware_password"]' false authority
record unlocked 06
is '[]' true shop
assert_json '.devices[0].locked == false' trac shop stock --json
check_all
