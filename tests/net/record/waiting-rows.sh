#!/usr/bin/env bash
# Rows that wait in review hold back later rows and certificates, are judged again, are listed only
# once, and leave no private data behind.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# row ACTION DEVICE DAY [MORE-JSON]
row() {
	printf '{"action":"%s","serial":"%s","date":"%s"%s}\n' "$1" "$2" "$(day "$3")" "${4:+,$4}"
}
waiting() { assert_json ".waiting == $1" trac shop review --json; }
first_item() { trac shop review --json | jq '.items[0].number'; }
certify() {
	say "$1" >"$WORK/list"
	trac shop proof --devices "$WORK/list" --out "$WORK/proof-$1" --json
}
is_stored() { prints "$1" private_sql shop .dump; }
SALE='"price":"41.13","public":"low_income","person":"Ines Marchal"'

say "later rows wait behind a row, and no certificate counts their device"
ready 5CG1101AAA
rec lent 5CG1101AAA 5 "${HOUSEHOLD[@]}" -q
exits 65 trac shop record - < <(row received 5CG1101AAA 20; row given 5CG1101AAA 30)
exits 65 trac shop record - < <(row graded 5CG1101AAA 25 '"grade":"a"')
waiting 3
refused 65 "trac review" certify 5CG1101AAA

say "they are judged again once that row is decided"
rec returned 5CG1101AAA 20 reason=loan_ended -q
exits 0 trac shop review --dismiss "$(first_item)" --reason duplicate
waiting 0
assert_json '.devices[0] | .state == "distributed" and (.alarms | length) == 1' \
	trac shop show 5CG1101AAA --json

say "a row is recorded as soon as its device gets the event that it lacked"
exits 65 trac shop record - < <(row sold 5CG2202BBB 9 "$SALE")
exits 65 trac shop record - < <(row sold 5CG2202BBB 9 "$SALE")
waiting 1
arrive 5CG2202BBB 1 -q
waiting 0
says "Ines Marchal" trac shop household 5CG2202BBB
! is_stored 'Marchal\|41\.13' || fail "the accepted item keeps its row"

say "a stream that is sent again records nothing, and asks nothing"
{
	row received 5CG3303CCC 1 '"maker":"HP","device_type":"laptop"'
	row wiped 5CG3303CCC 2
	row tested 5CG3303CCC 3 '"result":"success"'
	row sold 5CG3303CCC 4 "$SALE"
} >"$WORK/stream"
assert_json '.recorded >= 4' trac shop record - --json <"$WORK/stream"
assert_json '.recorded == 0 and .repeated >= 4' trac shop record - --json <"$WORK/stream"
waiting 0

say "a sale to another person is no repetition"
exits 65 trac shop record - < <(row sold 5CG3303CCC 4 "${SALE/Ines Marchal/Zoe Lambert}")
waiting 1
is_stored Lambert || fail "the waiting item lacks its row"

say "a waiting row expires with the recipients"
stop shop
set_date '+4 years'
start shop
trac shop recover --clock --yes >/dev/null
wait_for 30 "the row has expired" json_matches '.waiting == 0' trac shop review --json
! is_stored Lambert || fail "the expired item keeps its row"
