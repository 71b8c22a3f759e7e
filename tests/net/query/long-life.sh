#!/usr/bin/env bash
# A device with thousands of events, caused by a hostile member or a junk
# identifier: the node stays responsive while it folds them in the background.
# area: query
# cost: heavy
. "$(dirname "$0")/../begin.bash"

EVENTS=4000

make_authority
make_node workshop alpha
start alpha

say "one device, $EVENTS events"
tests/lib/flood.py "$WORK/alpha" PF0SLONG1 2025-03-04 "$EVENTS"

say "it answers while it folds, here and at the authority"
for _ in 1 2 3 4 5; do
	timeout 5 "$BIN/trac" --home "$WORK/alpha" status >/dev/null || fail "alpha is deaf"
done
wait_for 30 "the authority holds them" field_is authority entries "$EVENTS"
timeout 5 "$BIN/trac" --home "$WORK/authority" status >/dev/null || fail "the authority is deaf"
trac authority show PF0SLONG1 --json >"$WORK/show"
[ "$(grep -c '"kind": "audited"' "$WORK/show")" = "$EVENTS" ] || fail "the life is not whole"
for name in alpha authority; do stop $name; done
check_all
