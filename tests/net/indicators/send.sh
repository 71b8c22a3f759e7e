#!/usr/bin/env bash
# A workshop sends no total of fewer than ten hand-overs, unless trac indicators send asks for it.
# After each step, no hub counts more low-income households than there are. The authority runs the
# last release, which cannot read the totals.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
need_released
set_date "2027-03-15 12:00"

BIN=$RELEASED make_authority
next_port
link=127.0.0.1:$PORT
next_port
site=http://127.0.0.1:$PORT
BIN=$RELEASED make_node hub lille --listen "$link" --address "$link" \
	--http "127.0.0.1:$PORT" --title Hub
BIN=$RELEASED make_node workshop alpha --commune 31555
trac lille config set publish_threshold 0 >/dev/null
start lille
start alpha
declare -A programs=([authority]=$RELEASED [lille]=$BIN [alpha]=$BIN)
on() { BIN=${programs[$1]} trac "$@"; }

# go_to DAY [TIME]: restarts all nodes on that day
go_to() {
	for name in alpha lille authority; do stop $name; done
	LATE_S=$(($(date -d "$1 ${2:-12:00}" +%s) - EPOCHSECONDS))
	for name in authority lille alpha; do BIN=${programs[$name]} start $name; done
	wait_for 60 "alpha is connected" field_is alpha nodes 2
}
at_terminal() { script -qec "stty cols 100 rows 50; $BIN/trac --home $WORK/$*" /dev/null; }
devices=0
# give PUBLIC [FIELD...]: hands over a new device, and sets $ref to that event
give() {
	local serial=5CG8$((100 + ++devices))SND
	trac alpha record -q received $serial type=laptop maker=HP donor_type=company "${@:2}"
	trac alpha record -q refurbished $serial "${@:2}"
	trac alpha record -q given $serial "public=$1" "${@:2}"
	ref=alpha/$(($(field alpha own_size) - 1))
} >/dev/null 2>&1
i03() { on "$1" indicators I03 --member alpha --json; }
# hubs_count FILTER HUB...: those hubs hold the workshop's log, and their I03 passes the filter
hubs_count() {
	local truth held hub
	truth=$(i03 alpha | jq '.figures[0].numerator')
	held=$(field alpha own_size)
	for hub in "${@:2}"; do
		json_matches "$truth as \$truth
			| (.horizon[] | select(.log | endswith(\"alpha\")) | .held) == $held
			and (.figures[0] | $1)" i03 "$hub" || return 1
	done
}
# shellcheck disable=SC2016  # $truth belongs to jq
law() {
	wait_for 60 "$1" hubs_count \
		'.numerator <= $truth and (.status != "exact" or .numerator == $truth)' \
		lille authority
}
hub_shows() {
	wait_for 60 "the hub shows $2 $1" hubs_count ".numerator == $1 and .status == \"$2\"" lille
	law "no hub counts too many"
}
waits() { assert_json ".awaiting_total == $1" trac alpha status --json; }

say "with nothing to send, or at a hub, nothing is recorded"
wait_for 60 "alpha is connected" field_is alpha nodes 2
says "nothing to send" trac alpha indicators send
assert_json '.households == 0 and .reported == null' trac alpha indicators send --json
refused 77 "at a workshop" trac lille indicators send --yes
trac alone init standalone --name alone --commune 31555 >/dev/null
start alone
refused 77 "no hub to report to" trac alone indicators send --yes
stop alone

say "few households need a confirmation; the hub then has them at once"
give low_income
first=$ref
give low_income
give everyone
hub_shows 0 at_least
waits 3
says "3 hand-overs wait for a total" trac alpha status
says "alpha widens I03 by 3: 3 recent hand-overs wait for a total" trac lille indicators I03
says "trac indicators send" trac lille indicators I03
size=$(field alpha own_size)
refused 64 "add --yes" trac alpha indicators send
grep -q "covers 3 new hand-overs" "$WORK/out" || fail "the households are not counted first"
at_terminal alpha indicators send <<<n >"$WORK/out" && fail "the answer was ignored"
grep -q "can deduce" "$WORK/out" || fail "the limit of secrecy is not stated: $(cat "$WORK/out")"
field_is alpha own_size "$size" || fail "an unconfirmed total was recorded"
assert_json '.households == 3 and (.hubs | sort) == ["authority", "lille"]' \
	trac alpha indicators send --yes --json
hub_shows 2 exact
waits 0
says "nothing to send" trac alpha indicators send

say "the public sees no count of the year that has not ended, even without a threshold"
assert_json '[.. | objects | select(has("status")) | .given] | length > 0 and all(. == null)' \
	visit "$site/figures.json?period=2027"

say "the undo of a sent hand-over is not offset by a new one"
trac alpha undo "$first" >/dev/null
give everyone
hub_shows 1 at_least
at_terminal alpha indicators send <<<y >"$WORK/out" || fail "not sent: $(cat "$WORK/out")"
hub_shows 1 exact

say "an edit, also of the private list, leaves no total too high"
give low_income
trac alpha indicators send --yes --quiet
hub_shows 2 exact
trac alpha household "5CG8$((100 + devices))SND" public=everyone >/dev/null
hub_shows 1 at_least
waits 1

say "on the 3rd, a month of ten goes alone, and the correction keeps waiting"
go_to 2027-04-20
for _ in {1..10}; do give low_income; done
go_to 2027-05-03
hub_shows 11 at_least
assert_json '.figures[0] | .numerator == 10 and .status == "exact"' \
	trac lille indicators I03 --month 2027-04 --json

say "an early month of ten needs no confirmation, and its end follows on the 3rd"
trac alpha indicators send --yes --quiet
for _ in {1..10}; do give low_income; done
says "covers 10 new hand-overs" trac alpha indicators send
for _ in {1..10}; do give everyone; done
hub_shows 21 at_least
go_to 2027-06-03 06:00   # After 31 full days, the workshop would count as silent.
hub_shows 21 exact

say "edits of a warranty leave a total as it is"
for months in {1..10}; do
	trac alpha edit 5CG8110SND "warranty_months=$months" >/dev/null
	trac alpha record -q received "5CG9$((100 + months))SND" maker=HP donor_type=company
done
hub_shows 21 exact
give low_income
go_to 2028-01-03
give everyone
# The command waits for the totals that are due.
refused 64 "add --yes" trac alpha indicators send
assert_json '.figures[0].status == "at_least"' trac lille indicators I03 --year 2027 --json

say "offline, the total waits for a connection"
stop lille
stop authority
wait_for 60 "alpha is alone" field_is alpha nodes 0
says "no hub is connected" trac alpha indicators send --yes
for name in authority lille; do BIN=${programs[$name]} start $name; done
hub_shows 22 exact

say "at a terminal, --by is one line for each group"
says "2027-04" at_terminal lille indicators --by month </dev/null
[ "$(grep -c '^2027-0' "$WORK/out")" = 4 ] || fail "not compact: $(cat "$WORK/out")"
says I06 trac lille indicators --by month
check_all
