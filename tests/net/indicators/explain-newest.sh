#!/usr/bin/env bash
# The short list of trac indicators explain is the beginning of the whole one, and it states what is
# counted without a line. A workshop of a network says which indicators it can recompute.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
# give PREFIX MONTHS: gives six laptops to low-income households that many months ago
give() {
	seq -f "$1%07g" 6 | jq -Rc --arg day "$(date -d "$2 months ago" +%F)" '{serial: ., date: $day} +
		({kind: "received", type: "laptop", maker: "HP"}, {kind: "wiped"},
		{kind: "refurbished"}, {kind: "given", public: "low_income"})' | trac lac record -q -
}
give 5CA 1
give 5CB 5
give 5CC 33
explain() { trac lac indicators explain I03 "$@"; }
explain --csv >"$WORK/all"
for limit in 3 8 15 18; do
	explain --csv --limit $limit 2>/dev/null | diff - <(head -n $((limit + 1)) "$WORK/all")
done
says 'newest 3 of 18' explain --limit 3

say "a forgotten household stays in the count"
exits 0 trac lac household 5CC0000001 --forget
stop lac
start lac
wait_for 30 "the row is deleted" prints 'Counted but not listed: 1' explain
assert_json '.numerator == 18 and .found == 17 and (.complete | not)' explain --json

say "recomputing in a network"
start_two_hubs() { start_hubs "$1" second; }
START_HUB=start_two_hubs network pont
arrive pont 5CD0000001 02
settle
wait_for 60 "pont stores only its own scope" field_is pont scope own
refused 64 'Add --member pont' trac pont indicators --recompute
says 'no difference' trac pont indicators --recompute --member pont
exits 0 trac pont workshops
