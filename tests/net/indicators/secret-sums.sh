#!/usr/bin/env bash
# No workshop reads the count of a quiet month through a national question.
# After an undo, the hub's bound is not above the truth.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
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
