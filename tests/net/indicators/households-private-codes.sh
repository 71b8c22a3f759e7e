#!/usr/bin/env bash
# A hand-over counts with the rest of its device's history, also if the log has a private code for
# the identifier or omits the maker, or if another workshop refurbished the device. This holds for
# the workshop's indicators, saved sums and totals, and for a released version's rows.
# area: indicators
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/private_codes.bash
export TZ=UTC
late_clock || exit 0

# counts NODE MONTH NUMBER: whether I03 of alpha is that number, and no device is left out of it
counts() {
	trac "$1" indicators --member alpha --from "2025-$2" --to "2025-$2" --json >"$WORK/counted" &&
		json_matches "[.figures[] | {(.id): .numerator}] | add |
			.I03 == $3 and .I03t == $3 and (.I03xt // 0) + (.I03xr // 0) == 0" cat "$WORK/counted"
}
expect() {
	counts "$@" || fail "$1 does not count $3 in month $2: $(jq -c \
		'[.figures[] | select(.id | startswith("I03")) | {(.id): .numerator}] | add' "$WORK/counted")"
}

open_stored private-codes 0.3.0
start authority
make_node workshop beta --commune 81004
start beta

say "rows of a released version"
start alpha
prints '^3$' private_sql alpha 'SELECT count(*) FROM recipients' || fail "no rows were migrated"
expect alpha 03 3

say "new rows"
histories 04 1 | exits 0 trac alpha record -q -
expect alpha 04 3
assert_json '.devices | length == 1 and any(.[0].events[]; .body.public == "low_income")' \
	trac alpha show DEMOVPP04100 --json

say "a device that another workshop refurbished"
device='"serial": "5CG7BETA01", "maker": "HP"'
shipment=0123456789abcdef0123456789abcdef
{
	refurbish 05 "$device"
	event transfer_sent 05-10 "$device" \
		"\"id\": \"$shipment\", \"recipient\": \"alpha\", \"nature\": \"ownership\""
} | exits 0 trac beta record -q -
wait_for 60 "alpha has the shipment" shows alpha 5CG7BETA01 transfer_sent
{
	event transfer_received 05-12 "$device" "\"shipment\": \"$shipment\""
	give 05 "$device"
} | exits 0 trac alpha record -q -
expect alpha 05 1

say "saved sums"
histories 06 70 | exits 0 trac alpha record -q -
wait_for 60 "sums are saved" prints 1 private_sql alpha 'SELECT 1 FROM counter_blocks'
expect alpha 06 210
expect alpha 03 3

say "the totals"
wait_for 60 "the authority holds all" knows_all authority alpha beta
if grep -aqE 'DEMOVPP|Zorglub|CHERIF|low_income' "$WORK/authority/store/data.mdb"; then
	fail "the log has a text that must stay private for this test"
fi
if counts authority 03 3; then fail "the authority knows the households before the report"; fi
for node in alpha beta authority; do stop $node; done
for node in authority alpha; do LATE_S=$((40 * 86400)) start $node env "LD_PRELOAD=$LATE"; done
wait_for 60 "the last month is reported" counts authority 06 210
LATE_S=$((40 * 86400)) LD_PRELOAD=$LATE trac alpha indicators send --yes --quiet
wait_for 60 "the small months are reported" json_matches '[.figures[].numerator] == [217, 217]' \
	trac authority indicators I03 I03t --member alpha --year 2025 --json
check_all
