#!/usr/bin/env bash
# The report shows what the forms ask for, and a hub marks a sum that few workshops have recorded.
# area: report
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha beta
report() { trac "$1" report --from 2026-01 --to 2026-06 "${@:2}"; }
# figure_is NODE ID VALUE STATUS
figure_is() {
	assert_json ".figures[] | select(.id == \"$2\") | .period
		| .value == \"$3\" and .status == \"$4\"" \
		report "$1" --json
}
# serve SERIAL PRESCRIBER IS_PRIORITY
serve() {
	local need
	need=$(trac alpha requests add --json device_type=laptop person=A public=low_income \
		"prescriber=$2" date=2026-03-01 | jq -r .request)
	arrive alpha "$1" 02
	tell alpha "$1" 05 made_available mode=donation recipient_type=final_user \
		public=low_income department=31 "need=$need" "prescriber=$2" \
		"priority_district=$3" 2>/dev/null
}
serve 5CG1001AAA 'CCAS <Muret>' yes
serve 5CG1002AAA 'CCAS <Muret>' no
serve 5CG1003AAA 'Mme Durand' yes
arrive beta 5CG1004AAA 02
trac alpha record -q cost_recorded item=subsidy amount_cents=400000 tax_included=no date=2026-03-10
trac alpha record -q cost_recorded item=labour amount_cents=50000 tax_included=no date=2026-03-10
settle

figure_is alpha subsidies 4000.00 exact
figure_is alpha priority_districts 2 exact
figure_is alpha prescribers 2 exact
assert_json '[.prescribers[] | [.name, .requests_met.value]]
	== [["CCAS <Muret>", "2"], ["Other prescribers", "1"]]' report alpha --json
figure_is alpha costs 500.00 exact
figure_is hub costs 500.00 at_least
figure_is hub subsidies 4000.00 at_least
report hub >"$WORK/out"
grep -q 'Workshops that have recorded costs before tax: 1 of 2' "$WORK/out" || fail "$(<"$WORK/out")"
assert_json '.figures[] | select(.id == "costs") | .period.status == "exact"' \
	report hub --member alpha --json

enter_web alpha
curl -s -b "$WORK/jar" "$site/report?from=2026-01&to=2026-06" >"$WORK/page"
grep -q 'CCAS &#60;Muret&#62;' "$WORK/page" || fail "the page does not list the prescriber"
