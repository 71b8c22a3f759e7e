#!/usr/bin/env bash
# A hub reports the network, and its files hide what its publications hide.
# KEEP=DIR keeps the page there.
# area: report
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
kept=${KEEP:-}
KEEP=
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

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
give 6 2025-02 low_income
give 5 2025-02 everyone
trac alpha record --quiet received serial=5CG8123ABC maker=HP origin=external donor_type=company
report_households authority alpha

report() { trac authority report --from 2025-01 --to 2025-02 --json "$@"; }
low='[.months[].low_income, (.figures[] | select(.id == "low_income").period),
	.departments[0].low_income | .value // .status]'
assert_json "$low == [\"3\", \"6\", \"9\", \"9\"]" report
assert_json "$low == [\"3\", \"6\", \"9\", \"9\"]" report --member alpha
assert_json '.months == []' report --department 34

say "a month with three households is secret in the files, and in every sum"
assert_json "$low == [\"secret\", \"6\", \"6\", \"unknown\"]" report --pdf "$WORK/hub.pdf"
json_matches '.figures[] | select(.id == "low_income").period.status == "at_least"' \
	cat "$WORK/out" || fail "the total is not marked as a minimum"
says 'signed: Authority' trac funder verify "$WORK/hub.pdf" --authority "$VKEY"
assert_json "$low | unique == [\"secret\"]" report --member alpha --workbook "$WORK/alpha.xlsx"

say "the page offers territories, and its downloads hide the same numbers"
enter_web authority
page() { curl -sf -b "$WORK/jar" "$site/report$1period=2025-01/2025-02&lang=en" "${@:2}"; }
says '<option value="m:alpha">Atelier &#60;Alpha&#62;' page '?'
says '<option value="d:31" selected>Haute-Garonne' page '?of=d:31&'
says 'To low-income households <strong>9</strong>' page '?'
page '/workbook?' -o "$WORK/page.xlsx"
exits 0 tests/lib/book.py "$WORK/page.xlsx"
grep -q 'January 2025.*secret' "$WORK/out" || fail "January is not secret: $(cat "$WORK/out")"
if [ "$kept" ]; then
	page '?' >"$kept/hub.html"
	cp "$WORK/hub.pdf" "$kept"
fi
check_all
