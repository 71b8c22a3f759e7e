#!/usr/bin/env bash
# A month keeps its totals after a recipient is forgotten and deleted.
# area: node
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash
make_standalone alpha
for serial in 5CG610{1..3}AAA; do refurbish alpha "$serial"; done
figures() {
	trac alpha indicators I03 I03t I03xp --by "$1" --json |
		jq -c '[.figures[] | select(.numerator > 0) | [.id, .group, .numerator, .status]]'
}
totals() { echo "$(figures month) $(figures destination)"; }
has_rows() { [ "$(private_sql alpha 'SELECT count(*) FROM recipients')" = "$1" ]; }
before=$(totals)
[[ $before == *'["I03","2026-04",3,"exact"]'*'["I03","81",3,"exact"]'* ]] || fail "$before"

for left in 2 1; do
	trac alpha household --forget "5CG610$((left + 1))AAA" >/dev/null
	stop alpha
	start alpha
	wait_for 30 "the details are deleted" has_rows $left
	[ "$(totals)" = "$before" ] || fail "$before, then $(totals)"
done
trac alpha indicators I03 --recompute >/dev/null
[ "$(totals)" = "$before" ] || fail "$before, then $(totals)"
