#!/usr/bin/env bash
# tracd records while it looks up the devices of a certificate or an export, and while it joins them
# with the answers of hubs. gate.c stops the worker thread before each job.
# area: speed
# cost: light
. "$(dirname "$0")/../begin.bash"

DONOR=21310395500018 DEVICES=1000
export GATE=$WORK/alpha/gate
build_preload "$WORK/gate.so" tests/lib/gate.c
preload=$WORK/gate.so

has_ended() { ! kill -0 "$1"; }
waits_or_has_ended() { [ -e "$GATE/waiting" ] || has_ended "$1"; }
recorded=0

# records_during JOBS ARGUMENT...: runs trac, and records a device before each job that it causes.
# There must be at least so many jobs.
records_during() {
	local before=$recorded pid
	mkdir "$GATE"
	trac alpha "${@:2}" >"$WORK/result" &
	pid=$!
	while wait_for 60 "a job begins" waits_or_has_ended $pid; [ -e "$GATE/waiting" ]; do
		receive alpha "8CC900$((++recorded + 1000))"
		shows alpha "8CC900$((recorded + 1000))" || fail "the new device is not found"
		rm "$GATE/waiting"
	done
	wait $pid || fail "${*:2} has failed"
	rm -r "$GATE"
	((recorded - before >= $1)) || fail "${*:2}: only $((recorded - before)) jobs in the thread"
}

make_authority
start_hubs lille lyon
make_node workshop alpha --commune 31555
start alpha env "LD_PRELOAD=$preload"
fields='"kind": "received", "origin": "external", "donor_type": "local_authority", "maker": "HP"'
fields+=", \"device_type\": \"screen\", \"donor\": \"$DONOR\", \"lot\": \"L-1\""
seq -f 5CG8%05gX $DEVICES | tee "$WORK/list" | sed "s/.*/{$fields, \"serial\": \"&\"}/" |
	trac alpha record -q - >/dev/null
for hub in lille lyon; do wait_for 60 "$hub has the events" shows $hub 5CG801000X; done
wait_for 60 "alpha asks two hubs" json_matches '.hubs | length == 2' trac alpha show 5CG800001X --json

say "with hubs, the answer has an event that only they know"
make_node workshop beta --commune 59350
start beta
# The warning depends on whether beta already has the log of alpha.
trac beta record -q stocked serial=5CG800599X maker=HP place=shop confirm=not_arrived,not_counted
for hub in lille lyon; do wait_for 60 "$hub has the event" shows $hub 5CG800599X stocked; done
records_during 3 export events --lot L-1
assert_json "length == $DEVICES + 1 and any(.author == \"beta\")" jq -s . "$WORK/result"
records_during 3 proof --donor $DONOR --out "$WORK/donor" --pending --json
assert_json ".devices == $DEVICES and (.hubs | length) == 2" cat "$WORK/result"
exits 0 trac alpha verify "$WORK"/donor/*.pdf

say "without hubs"
for node in lille lyon authority; do stop $node; done
wait_for 60 "alpha is alone" json_matches .only_here trac alpha show 5CG800001X --json
records_during 1 proof --devices "$WORK/list" --out "$WORK/listed" --here --pending --json
assert_json ".devices == $DEVICES" cat "$WORK/result"

say "tracd stops cleanly during a job, with another one in the queue"
mkdir "$GATE"
for _ in 1 2; do trac alpha lot L-1 &>/dev/null & done
wait_for 60 "a job begins" test -e "$GATE/waiting"
kill "$(pid_of alpha)"
rm -r "$GATE"
wait "$(pid_of alpha)" || fail "alpha did not stop cleanly"
check_all
