#!/usr/bin/env bash
# A hub's report is confidential. Its public report hides what its publications hide.
# PICTURES=DIR keeps the page there.
# area: report
# cost: light
. "$(dirname "$0")/../begin.bash"
kept=${PICTURES:-}

make_authority
make_node workshop alpha --commune 31555 --title 'Atelier <Alpha>'
start_before_report alpha
serial=100
give() { # COUNT MONTH PUBLIC
	local device
	for _ in $(seq "$1"); do
		device=("serial=5CG8123$((++serial))" maker=HP)
		trac alpha record --quiet received "${device[@]}" origin=external \
			donor_type=company device_type=laptop date="$2-02"
		trac alpha record --quiet identified "${device[@]}" device_type=laptop \
			no_medium=yes date="$2-03"
		trac alpha record --quiet refurbished_declared "${device[@]}" date="$2-04"
		trac alpha record --quiet made_available "${device[@]}" mode=donation \
			recipient_type=final_user public="$3" department=31 date="$2-12"
	done
}
give 3 2025-01 low_income
give 16 2025-02 low_income
give 5 2025-02 everyone
trac alpha record --quiet received serial=5CG8123ABC maker=HP origin=external donor_type=company
report_households authority alpha

report() { trac authority report --year 2025 --json "$@"; }
low='[.months[0, 1].low_income, (.figures[] | select(.id == "low_income").period),
	.departments[0].low_income | .value // .status]'
own="$low == [\"3\", \"16\", \"19\", \"19\"]"
assert_json "$own" report --member alpha
assert_json '.months == []' report --department 34

say "the signed report has the same numbers, with a line for each workshop"
assert_json "$own and .confidential
	and [.workshops[] | [.id, .low_income.value]] == [[\"alpha\", \"19\"]]" report --pdf "$WORK/hub.pdf"
says 'signed: Authority' trac funder verify "$WORK/hub.pdf" --authority "$VKEY"
says 'Confidential' pdftotext -l 1 "$WORK/hub.pdf" -
prints '^600$' stat -c %a "$WORK/hub.pdf" || fail "other users can read the confidential report"

say "the public report has only the rounded count of the year"
enter_web authority
publish_years authority
assert_json "$low == [\"secret\", \"secret\", \"15\", \"15\"] and (.confidential | not)
	and (.workshops | length == 0)" report --public --pdf "$WORK/public.pdf"
json_matches '.figures[] | select(.id == "low_income").period.status == "at_least"' \
	cat "$WORK/out" || fail "the total is not marked as a minimum"
assert_json "$low | unique == [\"secret\"]" report --public --member alpha

say "the page offers territories, and both reports"
page() { curl -sf -b "$WORK/jar" "$site/report$1period=2025-01/2025-12&lang=en" "${@:2}"; }
says '<option value="m:alpha">Atelier &#60;Alpha&#62;' page '?'
says '<option value="d:31" selected>Haute-Garonne' page '?of=d:31&'
says 'To low-income households (FNE) <strong>19</strong>' page '?'
says '-confidential.xlsx' page '/workbook?' -o "$WORK/page.xlsx" -D -
says Confidential tests/lib/book.py "$WORK/page.xlsx"
page '/public?' -o "$WORK/page.pdf"
says 'They are rounded down' pdftotext "$WORK/page.pdf" -
if [ "$kept" ]; then
	page '?' >"$kept/hub.html"
	cp "$WORK"/{hub,public}.pdf "$kept"
fi
check_all
