#!/usr/bin/env bash
# A quiet month leaves a region's year a lower bound. No workshop reads that month's count through a
# national question. After an undo, the hub's bound is not above the truth.
# area: indicators
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
year=$(published_year)

gifts() { # MONTH LOW_INCOME OTHERS
	local i device public from='"donor_type": "company", "device_type": "laptop"'
	local to='"mode": "donation", "recipient_type": "final_user", "department": "31"'
	for ((i = 0; i < $2 + $3; i++)); do
		public=everyone
		((i >= $2)) || public=low_income
		device="\"serial\": \"5CG1$1$((100 + i))X\", \"maker\": \"HP\", \"date\": \"$year-$1"
		printf '{"kind": "%s", %s}\n' \
			received "$device-02\", $from" \
			refurbished_declared "$device-03\"" \
			made_available "$device-04\", \"public\": \"$public\", $to"
	done
}
make_authority
start_hubs hub hub2
make_node workshop giver --commune 31555
make_node workshop other --commune 35238
start_before_report giver
{ gifts 03 20 6 && gifts 04 20 6 && gifts 08 1 0; } | trac giver record -q - 2>/dev/null
report_households hub giver
wait_for 120 "both hubs have the totals" has_reports hub2 giver

published() { # PERIOD: prints the region's count and its status
	rm -rf "$WORK/data"
	trac hub indicators --publish "$WORK/data" >/dev/null && python3 -c 'import csv, sys
for row in csv.DictReader(open(sys.argv[1])):
    if [row["periode"], row["territoire_code"]] == [sys.argv[2], "R76"]:
        print(row["remis_menages_modestes"], row["remis_menages_modestes_statut"])' \
		"$WORK/data/indicateurs.csv" "$1"
}
wait_for 120 "the year is the sum of its public months" prints '^40 at_least$' published "$year"
prints '^secret' published "$year-08" || fail "the quiet month is public"

say "no question of another workshop reveals the quiet month"
start other
wait_for 90 "the workshop asks hubs" field_is other scope own
ask() { trac other indicators "$@" --from "$year-08" --to "$year-08" --json; }
wait_for 90 "a hub answers" json_matches '.figures[0].numerator == 1' ask I03t
for by in '' month year type public donor-type department; do
	assert_json '[.figures[] | select(.numerator > 0 or .status == "exact")] == []' \
		ask I03 ${by:+--by "$by"}
done

say "an undone hand-over is subtracted at once"
bound() { trac hub indicators I03 --month "$year-03" "$@"; }
assert_json '.figures[0].numerator == 20' bound --json
trac giver undo "$(trac giver show 5CG103100X --json |
	jq -r '.devices[0].events[] | select(.kind == "made_available").reference')" >/dev/null
wait_for 60 "the bound falls" json_matches \
	'.figures[0] | [.numerator, .value, .status] == [19, "19", "at_least"]' bound --json
prints '^I03,.*,19,19,' bound --csv || fail "the CSV has another bound"
