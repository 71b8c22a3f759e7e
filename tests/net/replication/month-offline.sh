#!/usr/bin/env bash
# A workshop without a network for a month: recording and lookups work, also after
# restarts, and all events are published in order when the network is back. To let
# a month pass in seconds, the daemons get clocks that run fast or are set ahead.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

record() {
	LATE_S=$3 LD_PRELOAD=$LATE trac "$1" record --quiet --kind stocked serial="$2" \
		maker=HP place=shop commune=31555
}
# start_late NAME SECONDS TIMES: starts a daemon with its clock that far ahead and
# that much faster
start_late() {
	LATE_S=$2 LATE_X=$3 LD_PRELOAD=$LATE start "$1"
}

late_clock || exit 0
day=86400

make_authority
make_node workshop alpha
start alpha
record alpha SERIAL0001 0
wait_for 20 "it is published" field_is alpha published_size 1
stop alpha
stop authority

say "the first days pass in the run"
start_late alpha 0 200000
# an event dated ahead is refused until then; years take longer here than any test may
if record alpha SERIAL0002 $((2000 * day)) 2>/dev/null; then fail "the future is recorded"; fi
wait_for 60 "ten days" record alpha SERIAL0002 $((10 * day))
shows alpha SERIAL0001 stocked || fail "what was published is not found"
shows alpha SERIAL0002 stocked || fail "what was recorded offline is not found"
stop alpha

say "the others between restarts"
for d in 12 18 24 30; do
	start_late alpha $((d * day)) 1
	record alpha "SERIAL00$d" $((d * day))
	shows alpha "SERIAL00$d" stocked || fail "day $d is not found"
	field_is alpha published_size 1 || fail "signed, though nobody was there"
	field_is alpha quarantine false || fail "in quarantine for want of a network"
	stop alpha
done

say "the network is back"
start_late authority $((30 * day)) 1
start_late alpha $((30 * day)) 1
wait_for 30 "all is published" field_is authority entries 6
for s in 01 02 12 18 24 30; do
	shows authority "SERIAL00$s" stocked || fail "SERIAL00$s is not found at the authority"
done
if trac alpha status | grep '^!' | grep -v backup; then fail "the operator is warned of a month alone"; fi
stop alpha
stop authority
check_all
