#!/usr/bin/env bash
# A hub that omits or alters an entry of a compact answer is caught, and the honest hub is not.
# area: query
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash
confirming not_arrived
need_built liar/tracd
LIAR=$(cd "$BUILD/liar" && pwd)

# catches WORKSHOP WORDS: the certificate is right, and the workshop has reported metz.
catches() {
	trac "$1" certificate --devices "$WORK/list" --name Donor -o "$WORK" --json >"$WORK/made" ||
		return 1
	assert_json '.devices == 60 and .erased == 60' cat "$WORK/made"
	grep -q "$2" "$WORK/$1/tracd.log"
}
start_liar() {
	stop metz
	LIE=$1 BIN=$LIAR start metz
	for name in alpha beta; do wait_for 30 "$name reaches both hubs" asks_both $name; done
}

make_network alpha beta
record_devices alpha 5CG 60
replicated alpha
printf '5CG%06d\n' {0..59} >"$WORK/list"

# The last event is the wipe of the last device. Each hub is asked for the outline once.
start_liar less
for name in alpha beta beta; do
	: >"$WORK/$name/tracd.log"
	catches $name "hub metz omitted event alpha/238" ||
		prints "hub metz omitted event alpha/238" trac $name status --json ||
		fail "$name did not notice the omission"
done
start_liar alter
for _ in 1 2; do catches beta "answer of hub metz failed verification" && caught=1; done
[ "${caught:-}" ] || fail "beta did not notice the alteration"
# alpha supplies the entries itself, so it must ask again before it can blame the hub.
start_liar origin
catches alpha "answer of hub metz failed verification" || fail "alpha accepted a false checkpoint"
for name in alpha beta; do
	! prints "hub lille" trac $name status --json || fail "lille is accused"
done
