#!/usr/bin/env bash
# The upgrade steps find the loans whose end 1.5.0 recorded as a new arrival. After the correction
# that they describe, each device counts once.
# area: indicators
# cost: light
# releases: 1.5.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

record() { trac alpha record --quiet "$@"; }
# refurbish SERIAL DAY
refurbish() {
	record wiped "$1" "date=$2"
	record tested "$1" passed "date=$2"
	record refurbished "$1" "date=$2"
}
counts() { trac alpha indicators I01 I03t --year 2026 --json | jq -c '[.figures[].numerator]'; }
# Runs the command that the upgrade page gives.
search() {
	PATH=$BIN:$PATH TRAC_HOME=$WORK/alpha sh -c \
		"$(sed -n '/trac export events --as csv | awk/,/}.$/p' doc/UPGRADING.md)"
}

BIN=${release[1.5.0]}
make_authority
make_node workshop alpha --commune 31555
start alpha
while read -r serial departure arrival; do
	record received "$serial" type=laptop maker=HP donor_type=company date=2026-06-01
	refurbish "$serial" 2026-06-02
	record "$departure" "$serial" public=low_income date=2026-06-03
	record "$arrival" "$serial" date=2026-07-01
	refurbish "$serial" 2026-07-02
	record lent "$serial" public=low_income date=2026-07-03
done <<END
CND7421AAA lent received
CND7421BBB lent returned
CND7421CCC given received
CND7421DDD rented received
END
stop alpha
BIN=$TODAY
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
