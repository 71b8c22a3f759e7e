#!/usr/bin/env bash
# trac indicators send reports a workshop's households early, once in each month. The law: after any
# sequence of hand-overs, undos, edits, early reports and new months, no hub counts more low-income
# households than there are, and every hub counts them all after the regular report. One of the hubs
# is of version 1.6.0.
# area: indicators
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=UTC
need_released
set_date "2027-03-15 12:00"

make_authority
next_port
link=127.0.0.1:$PORT
next_port
site=http://127.0.0.1:$PORT
make_node hub lille --listen "$link" --address "$link" --http "127.0.0.1:$PORT" --title Hub
make_node workshop alpha --commune 31555
trac lille config set publish_threshold 0 >/dev/null
start lille
start alpha
stop authority
declare -A programs=([authority]=$RELEASED [lille]=$BIN [alpha]=$BIN)
on() { BIN=${programs[$1]} trac "$@"; }
BIN=${programs[authority]} start authority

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
# hubs_count FILTER: both hubs hold the workshop's log, and their I03 passes the filter
hubs_count() {
	local truth held hub
	truth=$(i03 alpha | jq '.figures[0].numerator')
	held=$(field alpha own_size)
	for hub in lille authority; do
		json_matches "$truth as \$truth
			| (.horizon[] | select(.log | endswith(\"alpha\")) | .held) == $held
			and (.figures[0] | $1)" i03 $hub || return 1
	done
}
# shellcheck disable=SC2016  # $truth belongs to jq
law() {
	wait_for 60 "$1" hubs_count \
		'.numerator <= $truth and (.status != "exact" or .numerator == $truth)'
}
# shellcheck disable=SC2016
all_counted() { wait_for 60 "$1" hubs_count '.numerator == $truth and .status == "exact"'; }
hub_shows() { assert_json ".figures[0] | .numerator == $1 and .status == \"$2\"" i03 lille; }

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
law "before the report"
says "due by 2027-04-03" trac lille indicators I03
says "trac indicators send" trac lille indicators explain I03
size=$(field alpha own_size)
refused 64 "add --yes" trac alpha indicators send
grep -q "covers 3 new hand-overs" "$WORK/out" || fail "the households are not counted first"
at_terminal alpha indicators send <<<n >"$WORK/out" && fail "the answer was ignored"
grep -q "early report now" "$WORK/out" || fail "no question: $(cat "$WORK/out")"
field_is alpha own_size "$size" || fail "an unconfirmed report was recorded"
assert_json '.households == 3 and (.hubs | sort) == ["authority", "lille"]' \
	trac alpha indicators send --yes --json
hub_shows 2 at_least
says "This month is not over" trac lille indicators I03
assert_json '.figures[0] | .numerator == 2 and .status == "exact"' i03 alpha
law "after the report"

say "the public sees no count of the unfinished month, even without a threshold"
assert_json '[.. | objects | select(has("status")) | .given] | length > 0 and all(. == null)' \
	visit "$site/figures.json?period=2027-03/2027-03"
trac lille indicators --quiet --publish "$WORK/published" --from 2027-03 --to 2027-03 >/dev/null
python3 - "$WORK/published/indicateurs.csv" <<'END' || fail "the publication has the count"
import csv, sys
rows = list(csv.DictReader(open(sys.argv[1], encoding="utf-8-sig")))
assert rows and not any(row["remis_menages_modestes"].isdigit() for row in rows), rows
END

say "a month has one early report, also after a restart"
says "Nothing has changed" trac alpha indicators send
give low_income
go_to 2027-03-16
refused 75 "on 2027-04-03" trac alpha indicators send --yes

say "the undo of a later hand-over leaves the report valid"
trac alpha undo "$ref" >/dev/null
law "after an undo"
hub_shows 2 at_least

say "the undo of a reported hand-over is not offset by a new one"
trac alpha undo "$first" >/dev/null
give everyone
law "after an undo and a hand-over"
hub_shows 0 unknown

say "a withdrawn report is sent again, but only after a confirmation, and only once"
refused 75 "withdrawn one" trac alpha indicators send
at_terminal alpha indicators send <<<y >"$WORK/out" || fail "not sent: $(cat "$WORK/out")"
grep -q "Send the totals again" "$WORK/out" || fail "no question: $(cat "$WORK/out")"
hub_shows 1 at_least
law "after the second report"
give everyone
refused 75 "already has an early report" trac alpha indicators send --yes
go_to 2027-04-03
all_counted "March is reported"
hub_shows 1 exact

say "enough households need no confirmation; an edit of one leaves no false count"
for _ in 1 2 3 4 5; do give low_income; done
says "covers 5 new hand-overs" trac alpha indicators send
grep -q "can deduce" "$WORK/out" || fail "the limit of secrecy is not stated: $(cat "$WORK/out")"
hub_shows 6 at_least
trac alpha edit "$ref" public=everyone >/dev/null
law "after an edit"
refused 75 "add --yes" trac alpha indicators send
assert_json '.households == 5' trac alpha indicators send --yes --json
hub_shows 5 at_least

say "offline on the 1st: the report waits, and late records of April still follow on the 3rd"
go_to 2027-05-01
give low_income
stop lille
stop authority
wait_for 60 "alpha is alone" field_is alpha nodes 0
says "no hub is connected" trac alpha indicators send --yes
for name in authority lille; do BIN=${programs[$name]} start $name; done
wait_for 60 "the report arrives" hubs_count '.numerator == 6'
give low_income date=2027-04-30
law "after a late record"
go_to 2027-05-03
wait_for 60 "April is reported again" hubs_count '.numerator == 7'

say "a retirement sends no second early report"
give low_income
refused 77 "cannot report the households of 1" on authority member revoke alpha --reason retired
go_to 2027-06-03 06:00   # After 31 full days, the workshop would count as silent.
all_counted "May is reported"
hub_shows 8 exact

say "a correction in the private list leaves no false count either"
give low_income
says "has arrived" trac alpha indicators send --yes
hub_shows 9 at_least
trac alpha household "5CG8$((100 + devices))SND" public=everyone >/dev/null
law "after a private correction"

say "at a terminal, --by is one line for each group"
says "2027-04" at_terminal lille indicators --by month </dev/null
[ "$(grep -c '^2027-0' "$WORK/out")" = 4 ] || fail "not compact: $(cat "$WORK/out")"
grep -Eq '^2027-04 +6 +6 +6 +5\b' "$WORK/out" || fail "wrong numbers: $(cat "$WORK/out")"
says I06 trac lille indicators --by month
check_all
