#!/usr/bin/env bash
# The totals of a long list of departures are complete, or are left out with advice that helps.
# area: device
# cost: heavy
. "$(dirname "$0")/../begin.bash"

SALES=20500
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
arrival='"kind": "received", "type": "screen", "maker": "HP", "donor_type": "school"'
sale='"kind": "sold", "price": "20", "public": "low_income"'
seq -f CN4%07.0f $SALES | while read -r serial; do
	printf '{"serial": "%s", "date": "2026-03-02", %s}\n' "$serial" "$arrival" "$serial" "$sale"
done >"$WORK/stream"
exits 0 trac lac record --quiet - <"$WORK/stream"

assert_json ".found == $SALES and .totals == null" trac lac stock --step left --json
says 'for the total of sales, choose a period' trac lac stock --step left
complete=".found == $SALES and .totals.sold == $SALES and .totals.price_cents == $SALES * 2000"
assert_json "$complete" trac lac stock --step left --from 2026-01-01 --json
assert_json "$complete" trac lac stock --way sold --json
