#!/usr/bin/env bash
# Hubs count a workshop's households after it has deleted their rows, whenever they were admitted,
# and whichever version deleted the rows.
# usage: households-after-deletion.sh [--list | PART]
# area: indicators
# cost: waiting split
. "$(dirname "$0")/../begin.bash"
parts=(four-years deleted-by-1.3.0 joins-later next-year next-year-undone next-year-edited
	lost-rows)
[ "${1:-}" != --list ] || { printf '%s\n' "${parts[@]}"; exit; }
[ $# -gt 0 ] || { for part in "${parts[@]}"; do "$0" "$part"; done; exit; }
. tests/net/indicators/deletion.bash
confirming unknown_request
set_date 2027-02-15

# indicators NODE GROUP: all indicators of that year, except the medians and those of today's stock
indicators() {
	trac "$1" indicators --member lac --from "$year-01" --to "$year-12" --by "$2" --json |
		jq -c '.figures[] | select(.id | test("^I(13|28|29)") | not)
			| select(.numerator > 0) | [.id, .group, .numerator, .denominator, .status]'
}
all_indicators() {
	for by in month destination; do indicators "$1" $by; done
}
has_indicators() { all_indicators "$1" | diff "$WORK/expected" - >"$WORK/difference"; }
# new_hub_agrees DAY: a hub is admitted, and has the indicators of the old hub on that day
new_hub_agrees() {
	all_indicators old >"$WORK/expected"
	[ "$(wc -l <"$WORK/expected")" -gt 60 ] || fail "too few indicators: $(cat "$WORK/expected")"
	add_hub new
	joined lac
	go_to "$1"
	wait_for 60 "the new hub counts $households households" counts new "$households" exact
	wait_for 60 "the new hub has all indicators" has_indicators new
	wait_for 60 "the old hub has the new reports" knows_all old lac
	has_indicators old || fail "the old hub's indicators have changed: $(cat "$WORK/difference")"
	has_rows -eq 0 || fail "personal rows were kept"
}
# Leaves only the second loan of LENT_TWICE in 2024, and lets the row of its first loan expire.
expire_first_loan() {
	join_network
	record_year 2023 "/$LENT_TWICE/s/2023-09-27/2024-01-27/"
	year=2024
	go_to 2027-03-15
	wait_for 60 "the rows of 2023 have expired" has_rows -eq 1
	counts lac 1 exact || fail "the workshop has lost the loan"
}
has_no_loan() {
	json_matches '.figures[0] | .numerator == 0 or .status == "unknown"' \
		trac "$1" indicators I03 --from 2024-01 --to 2024-12 --json
}
send() { exits 0 lac indicators send --yes; }
counts_no_loan() {
	go_to 2027-04-15
	send
	wait_for 60 "the hub no longer counts the loan" has_no_loan old
	has_no_loan lac || fail "the workshop still counts the loan"
}

case $1 in
four-years)
	join_network
	record_year 2026
	go_to 2027-03-15
	wait_for 60 "the old hub counts the households" counts old "$households" exact
	say "a hub that is admitted after a person was forgotten counts them too"
	forget_one 2027-04-15
	add_hub second
	joined lac
	go_to 2027-05-15
	wait_for 60 "the second hub counts the households" counts second "$households" exact
	say "four years pass, then a hub is admitted"
	go_to 2030-02-15
	wait_for 60 "the rows have expired" has_rows -eq 0
	new_hub_agrees 2030-03-15
	;;
deleted-by-1.3.0)
	open_stored deleted-rows 1.3.0
	year=2024 households=$(<"$WORK/households")
	nodes=(authority old lac)
	set_date 2028-02-16
	for node in "${nodes[@]}"; do start "$node"; done
	new_hub_agrees 2028-03-15
	;;
joins-later)
	trac lac init standalone --name lac --commune 31555 >/dev/null
	start lac
	nodes=(lac)
	record_year 2023
	go_to 2027-03-15
	wait_for 60 "the rows have expired" has_rows -eq 0
	counts lac "$households" exact || fail "the workshop does not count its households"
	make_authority
	nodes=(authority lac)
	add_hub hub
	exits 0 trac lac join --yes --quiet "$(trac authority invite lac --commune 31555 --quiet)"
	wait_for 60 "the hub has the log" shows hub 5CG0000059 made_available
	go_to 2027-04-15
	wait_for 60 "the hub counts the households" counts hub "$households" exact
	;;
next-year)
	say "a loan of 2024 keeps its count when the row of the device's earlier loan expires"
	expire_first_loan
	add_hub new
	joined lac
	go_to 2027-04-15
	send
	wait_for 60 "the new hub counts the loan" counts new 1 exact
	go_to 2028-02-15
	wait_for 60 "the last row has expired" has_rows -eq 0
	wait_for 60 "the workshop counts the loan once" counts lac 1 exact
	;;
next-year-undone)
	expire_first_loan
	exits 0 lac undo $LENT_TWICE
	counts_no_loan
	;;
next-year-edited)
	expire_first_loan
	exits 0 lac edit $LENT_TWICE public=everyone
	counts_no_loan
	;;
lost-rows)
	say "a workshop that has lost its rows keeps its totals, and repeats them for a new hub"
	join_network
	record_year 2024
	go_to 2027-03-15
	send
	wait_for 60 "the old hub counts the households" counts old "$households" exact
	stop lac
	zero_page_of lac recipients 1
	trac lac store repair --yes >/dev/null
	start lac
	go_to 2028-02-15
	wait_for 60 "the rows have expired" has_rows -eq 0
	add_hub new
	joined lac
	go_to 2028-03-15
	wait_for 60 "the new hub counts the households" counts new "$households" exact
	wait_for 60 "the old hub has the repeated totals" knows_all old lac
	counts old "$households" exact || fail "the old hub's count has changed"
	;;
esac
check_all
