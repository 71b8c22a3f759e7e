#!/usr/bin/env bash
# After an upgrade, a workshop is told which devices have lost the state "erased".
# area: erasure
# cost: light
# releases: 0.3.0 each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=UTC
need_released
donor=35600000000048
given=(mode=donation recipient_type=final_user public=low_income department=31)

# record KIND SERIAL DAY FIELD...
record() {
	exits 0 trac "$node" record --kind "$1" serial="$2" maker=HP date="2026-$3" \
		commune=31555 "${@:4}"
}
arrives() {
	record received "$1" 03-01 origin=external donor_type=company donor=$donor \
		device_type=laptop
}
lists() { record identified "$1" "$2" device_type=laptop medium="$3"; }
# wipe SERIAL DAY DISK RESULT
wipe() {
	record data_erased "$1" "$2" medium="$3" level=clear technique=overwrite tool=nwipe \
		verification=full result="$4"
}
is_reminded() { prints 'trac reassess' trac "$node" status --json; }

make_authority
for programs in "${released[@]}"; do
	node=shop-$(basename "${programs%/bin}")
	say "from $node"
	make_node workshop "$node"
	older "$node"
	BIN=$programs
	start "$node"
	for serial in 5CG000000{1..7}; do arrives "$serial"; done
	# erased in every version
	wipe 5CG0000001 03-03 S3T0000001:ssd success
	# erased in none
	lists 5CG0000002 03-02 S3T0000002:ssd,WD00000002:hdd
	wipe 5CG0000002 03-03 S3T0000002:ssd success
	# erased only in 0.3.0
	wipe 5CG0000003 03-03 S3T0000003:ssd failure
	wipe 5CG0000003 03-03 S3T0000003:ssd success
	lists 5CG0000004 03-02 S3T0000004:ssd
	wipe 5CG0000004 03-03 S3T0000004:ssd success
	record upgraded 5CG0000004 03-04 component=disk before_bytes=128GB after_bytes=256GB \
		medium=WD00000004:hdd
	wipe 5CG0000005 03-03 S3T0000005:ssd success
	record made_available 5CG0000005 03-10 "${given[@]}"
	lists 5CG0000005 09-01 S3T0000005:ssd
	for serial in 5CG000000{3..5}; do
		[ "$programs" != "${release[0.3.0]}" ] ||
			assert_json '.devices[0].data == "erased"' trac "$node" show "$serial" --json
	done
	lists 5CG0000006 03-02 S3T0000006:ssd
	wipe 5CG0000007 03-03 S3T0000006:ssd success
	exits 0 trac "$node" indicators
	stop "$node"

	BIN=$TODAY
	start "$node"
	is_reminded || fail "no reminder after the upgrade"
	stop "$node"
	start "$node"
	is_reminded || fail "the reminder is lost by a restart"
	assert_json "[.devices[] | [.device, .cause, .affects_certificate, .donor == \"$donor\"]] | sort
		== [[\"5CG0000003\", \"failed\", true, true],
		    [\"5CG0000004\", \"origin_unknown\", true, true],
		    [\"5CG0000005\", \"seen_again\", false, true],
		    [\"5CG0000006\", \"disk_moved\", true, true],
		    [\"5CG0000007\", \"ambiguous_disk\", true, true]]" trac "$node" reassess --json
	! is_reminded || fail "the reminder stays after trac reassess"

	wipe 5CG0000003 03-05 S3T0000003:ssd success
	assert_json 'all(.devices[]; .device != "5CG0000003")' trac "$node" reassess --json
	stop "$node"
	# The next workshop records the same serial numbers, and must not learn of these.
	stop authority
	rm -r "$WORK"/authority*
	make_authority
	[ "$programs" != "${release[0.3.0]}" ] || break # the last version with the weaker rule
done

say "a new workshop has no reminder, and an empty list"
node=new
make_node workshop new
start new
! is_reminded || fail "a new workshop is reminded"
assert_json '.devices == []' trac new reassess --json
