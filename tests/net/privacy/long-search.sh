#!/usr/bin/env bash
# The search for a name takes several requests in a long log. It finds the events that were recorded
# after an earlier plan, and two people can erase two names at once.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

network lac
# named NUMBER NAME: records a device whose serial number has that name
named() { exits 0 trac lac record received "serial=$2-$1" maker=HP type=laptop --no-names; }
named 4471 KERAMBRUN
named 4472 ZIELINSKI
seq -f '{"kind": "received", "serial": "5CG%07g", "maker": "HP", "origin": "external",
	"donor_type": "company"}' 12000 | jq -c . | trac lac record -q -
settle
has_name() { prints "$1" trac hub export events --member lac; }
lacks_name() { ! has_name "$1"; }
has_name KERAMBRUN || fail "the hub never had the name"

say "a plan is declined, and the name is recorded once more"
exits 1 python3 "$PYTHONPATH/typist.py" n -- "$BIN/trac" --home "$WORK/lac" erase --name Kerambrun
grep -q 'KERAMBRUN' "$WORK/out" || fail "no plan was shown: $(cat "$WORK/out")"
named 4473 KERAMBRUN
named 4474 MAMADOU
settle
exits 0 trac lac erase --name Kerambrun --yes
wait_for 60 "the hub has no event with the name" lacks_name KERAMBRUN

say "two names at once"
trac lac erase --name Zielinski --yes >/dev/null &
other=$!
exits 0 trac lac erase --name Mamadou --yes
wait "$other"
for name in ZIELINSKI MAMADOU; do wait_for 60 "the hub lacks $name" lacks_name $name; done
