#!/usr/bin/env bash
# After an upgrade, a workshop is told which devices have lost the state "erased".
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
donor=35600000000048
node=shop
is_reminded() { prints 'trac reassess' trac "$node" status --json; }

for version in $(stored_versions weaker-rule); do
	say "from $version"
	open_stored weaker-rule "$version"
	start authority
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

	exits 0 trac shop record wiped 5CG0000003 date=2026-03-05 medium=S3T0000003:ssd \
		commune=31555
	assert_json 'all(.devices[]; .device != "5CG0000003")' trac "$node" reassess --json
done

say "a new workshop has no reminder, and an empty list"
node=new
make_node workshop new
start new
! is_reminded || fail "a new workshop is reminded"
assert_json '.devices == []' trac new reassess --json
