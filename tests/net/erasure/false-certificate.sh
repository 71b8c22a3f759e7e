#!/usr/bin/env bash
# The node that has made a certificate notices when later events make it false.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

network lac
record() { trac lac record "$@" --json | jq -r '.events[-1].reference'; }
certify() { settle && trac "$1" certificate --donor $DONOR --year 2026 -o "$WORK/$1.pdf" >/dev/null; }
alerts() {
	trac "$1" status 2>&1 | tr -s ' \n' ' ' | grep -o 'the certificate for.*contradict' || true
}
is_alerted() { [[ $(alerts "$1") == *"$DONOR counts $2 as erased"* ]]; }
is_quiet() { [ -z "$(alerts "$1")" ]; }
contradicted() { assert_json ".contradicted == $2" trac "$1" verify "$WORK/$1.pdf" --json; }

declare -A wipe_of
for laptop in 5CG1000AA1 5CG1000BB2 5CG1000CC3 5CG1000DD4 BERNADETTE77; do
	trac lac record received serial=$laptop maker=HP type=laptop donor=$DONOR \
		donor_type=company date=2026-03-02 >/dev/null
	wipe_of[$laptop]=$(record wiped $laptop date=2026-03-03)
done
record disk_received WD1000E005 medium.type=hdd donor=$DONOR donor_type=company date=2026-03-02
record wiped WD1000E005 date=2026-03-03
certify lac
certify hub

say "the ordinary life of a device contradicts nothing"
record given 5CG1000DD4 public=low_income department=31 date=2026-03-04
record returned 5CG1000DD4 reason=donated_back date=2026-04-04
settle
for node in lac hub; do
	is_quiet $node || fail "$node: $(alerts $node)"
	contradicted $node '[]'
done

say "a late failure alerts both issuers, until a new certificate or an acknowledgement"
record wiped 5CG1000AA1 failed date=2026-03-04
for node in lac hub; do
	wait_for 20 "$node has the alert" is_alerted $node 5CG1000AA1
	contradicted $node '["5CG1000AA1"]'
	assert_json 'any(.devices[]; .device == "5CG1000AA1" and .certificates != [])' \
		trac $node reassess --json
done
exits 0 trac hub verify "$WORK/hub.pdf"
grep -q genuine "$WORK/out"
grep -q CONTRADICT "$WORK/out"
stop lac
contradicted lac null
start lac
wait_for 20 "the alert survives a restart" is_alerted lac 5CG1000AA1
settle
certificate lac 5CG1000AA1 >/dev/null
wait_for 20 "a new certificate of that device ends the alert" is_quiet lac
trac hub reassess --acknowledge >/dev/null
is_quiet hub || fail "the acknowledgement has no effect"

# falsifies DEVICE COMMAND...
falsifies() {
	trac lac "${@:2}" >/dev/null
	for node in lac hub; do
		wait_for 20 "$node has the alert about $1" is_alerted $node "$1"
		trac $node reassess --acknowledge >/dev/null
		is_quiet $node || fail "$node: $(alerts $node)"
	done
}
say "each other cause raises a new alert"
falsifies 5CG1000BB2 undo "${wipe_of[5CG1000BB2]}" --yes
falsifies 5CG1000CC3 edit 5CG1000CC3 sensitivity=restricted
falsifies WD1000E005 record wiped WD1000E005 failed date=2026-03-04
record disk_found BERNADETTE77
wait_for 20 "a number that leaves as a code is noticed" prints . alerts lac
contradicted lac '["5CG1000AA1", "5CG1000BB2", "5CG1000CC3", "BERNADETTE77", "WD1000E005"]'
