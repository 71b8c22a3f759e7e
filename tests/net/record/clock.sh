#!/usr/bin/env bash
# A machine with a wrong clock, detected from the signatures of the hubs, refuses
# to record events with its own date; a date given by the user is accepted.
# area: record
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

# a clock that is ahead by some seconds, for one process and its children
cat >"$WORK/clock.c" <<'END'
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t id, struct timespec *t)
{
	const char *ahead = getenv("CLOCK_AHEAD_S");
	int rc = (int)syscall(SYS_clock_gettime, id, t);

	if (id == CLOCK_REALTIME && ahead)
		t->tv_sec += atol(ahead);
	return rc;
}
END
cc -D_GNU_SOURCE -shared -fPIC -o "$WORK/clock.so" "$WORK/clock.c"
export ASAN_OPTIONS=${ASAN_OPTIONS:-}:verify_asan_link_order=0
# at SECONDS COMMAND...: runs a command with the clock that far ahead
at() { CLOCK_AHEAD_S=$1 LD_PRELOAD=$WORK/clock.so "${@:2}"; }

DAY=86400
record() { # NODE SERIAL [FIELD=VALUE...]
	trac "$1" record --quiet --kind stocked serial="$2" maker=HP place=shop "${@:3}"
}
refused() { # SECONDS SERIAL WHY
	if at "$1" record alpha "$2" 2>"$WORK/err"; then fail "$2 is recorded under a wrong clock"; fi
	grep -q "clock: .*$3" "$WORK/err" || fail "the refusal does not say why: $(cat "$WORK/err")"
}
alert_is() { trac "$1" status --json | grep "\"clock: .*$2" >/dev/null; }
calm() { ! alert_is "$1" ""; }
# vouched NODE SERIAL SIZE: a hub has cosigned the node's log at that size
vouched() {
	trac "$1" show "$2" --json | tr -d ' \n' |
		grep -q "\"log\":\"$NETWORK/$1\"[^}]*\"vouched_size\":$3,\"hubs\":1"
}

say "three days ago: beta records, and its store is copied before the last event"
export CLOCK_AHEAD_S=$((-3 * DAY)) LD_PRELOAD=$WORK/clock.so
make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --commune 59350
start lille
make_node workshop beta --commune 59350
start beta
record beta 5CG1000001
wait_for 20 "lille vouches for beta" vouched beta 5CG1000001 1
stop beta
cp -r "$WORK/beta/store" "$WORK/copy"
start beta
record beta 5CG1000002
wait_for 20 "lille vouches for all of beta" vouched beta 5CG1000002 2
stop beta
stop lille
stop authority
unset CLOCK_AHEAD_S LD_PRELOAD

say "today: what comes back to beta was cosigned then, and accuses no clock"
rm -r "$WORK/beta/store"
mv "$WORK/copy" "$WORK/beta/store"
start authority
start lille
start beta
wait_for 20 "beta has all of its log" vouched beta 5CG1000002 2
record beta 5CG1000003
wait_for 20 "beta publishes again" field_is beta published_size 3
calm beta || fail "the time of an old head is taken for that of today"
record beta 5CG1000004

make_node workshop alpha --commune 59350
start alpha
record alpha 5CG0000001
wait_for 20 "lille vouches for alpha" vouched alpha 5CG0000001 1
calm alpha || fail "a right clock is not believed"
stop alpha

say "a wrong year"
at $((730 * DAY)) start alpha
wait_for 20 "alpha knows that it is ahead" alert_is alpha "from a hub is months older"
refused $((730 * DAY)) 5CG0000002 "Set the clock"
at $((730 * DAY)) record alpha 5CG0000002 date=2026-12-01
wait_for 20 "lille vouches for what has a date of its own" vouched alpha 5CG0000002 2
stop alpha

say "right again"
start alpha
record alpha 5CG0000003
calm alpha || fail "a right clock is not believed after a wrong one"
wait_for 20 "lille vouches on" vouched alpha 5CG0000003 3
stop alpha

say "an empty battery: before this program was made, also without a network"
stop lille
stop authority
at $((-1500 * DAY)) start alpha
refused $((-1500 * DAY)) 5CG0000004 "this program was not released until"
stop alpha
start authority
start lille

say "it was ahead, nobody is linked, and a person says that it is right now"
stop lille
stop authority
at $((3 * DAY)) start alpha
at $((3 * DAY)) record alpha 5CG000000A
stop alpha
start alpha
refused 0 5CG000000B "trac recover --clock"
trac alpha recover --clock --yes >/dev/null
record alpha 5CG000000B
calm alpha || fail "the clock is doubted after a person has confirmed it"
stop alpha
start authority
start lille

say "two days behind, then ahead: the hubs know"
at $((-2 * DAY)) start alpha
refused $((-2 * DAY)) 5CG0000005 "a hub has already signed"
stop alpha
at $((2 * DAY)) start alpha
at $((2 * DAY)) record alpha 5CG0000006
wait_for 20 "the hub that cosigns it tells the time" alert_is alpha "the time at the hubs is"
refused $((2 * DAY)) 5CG0000007 "the time at the hubs is"
stop alpha
start alpha
[ "$(field alpha own_size)" = 6 ] || fail "alpha recorded $(field alpha own_size) events, not 6"
check_all
