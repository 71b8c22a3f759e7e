#!/usr/bin/env bash
# The upgrade steps find the loans whose end 1.5.0 recorded as a new arrival. After the correction
# that they describe, each device counts once.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

record() { trac alpha record --quiet "$@"; }
counts() { trac alpha indicators I01 I03t --year 2026 --json | jq -c '[.figures[].numerator]'; }
# Runs the command that the upgrade page gives.
search() {
	PATH=$BIN:$PATH TRAC_HOME=$WORK/alpha sh -c \
		"$(sed -n '/trac export events --as csv | awk/,/}.$/p' doc/UPGRADING.md)"
}

open_stored loans 1.5.0
start authority
start alpha
[ "$(counts)" = '[7,7]' ] || fail "before the correction: $(counts)"

say "the search lists the two arrivals during a loan, but not the gift that came back"
search | tr -d '"' >"$WORK/found"
[ "$(cut -d , -f 4 "$WORK/found" | xargs)" = "CND7421AAA CND7421DDD" ] ||
	fail "the search lists: $(cat "$WORK/found")"

say "after the correction, only that gift counts twice"
while IFS=, read -r day _ _ serial rest; do
	exits 0 trac alpha undo "${rest##*,}"
	record returned "$serial" "date=$day"
done <"$WORK/found"
[ "$(counts)" = '[5,5]' ] || fail "after the correction: $(counts)"
[ -z "$(search)" ] || fail "the search still lists: $(search)"
check_all
