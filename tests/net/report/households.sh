#!/usr/bin/env bash
# A workshop's report has the median wait and the communes of the selected period and agreement.
# PICTURES=DIR keeps the PDF there.
# area: report
# cost: light
. "$(dirname "$0")/../begin.bash"
kept=${PICTURES:-}
. tests/net/requests/lib.bash
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha

serial=100
# serve COUNT MONTH WAIT AGREEMENT PUBLIC [COMMUNE]: meets requests after that many days
serve() {
	local device code
	for _ in $(seq "$1"); do
		device=("serial=5CG8123$((++serial))" maker=HP)
		code=$(ask alpha device_type=laptop public="$5" date="$2-01" ${6:+"commune=$6"})
		trac alpha record -q received "${device[@]}" origin=external donor_type=company \
			device_type=laptop date="$2-01" agreement="$4"
		trac alpha record -q identified "${device[@]}" device_type=laptop no_medium=yes \
			date="$2-01"
		trac alpha record -q refurbished_declared "${device[@]}" date="$2-02"
		given=$(trac alpha record --json made_available "${device[@]}" mode=donation \
			recipient_type=final_user public="$5" department=31 need="$code" \
			date="$2-$(printf %02d $((1 + $3)))" 2>/dev/null | jq -r '.events[0].id')
	done
}
serve 2 2024-01 20 SIEG low_income 31555
serve 6 2025-02 10 SIEG low_income 31555
serve 5 2025-03 10 SIEG everyone 31555
serve 5 2025-03 12 SIEG low_income 31149
serve 5 2025-04 12 SIEG everyone 31149
serve 1 2025-04 14 SIEG low_income 31069
serve 2 2025-05 14 SIEG low_income
serve 3 2025-05 2 Mairie low_income 31555
serve 1 2025-06 2 SIEG low_income 31555
undo alpha "$given" >/dev/null

report() { trac alpha report --to 2025-12 "$@"; }
wait_is='.figures[] | select(.id == "wait") | [.period.value, .earlier.value | tonumber?]'
communes='[.communes[] | [.id, (.given, .low_income, .given_earlier | .value | tonumber)]]'
assert_json "$wait_is == [12, 20]" report --agreement SIEG --json
assert_json "$wait_is == [2]" report --agreement Mairie --json
say "one household is grouped with the smallest other commune"
assert_json "$communes == [[\"31555\", 11, 6, 2], [\"others\", 11, 6, 0], [\"\", 2, 2, 0],
	[\"total\", 24, 14, 2]]" report --agreement SIEG --json
assert_json "$communes | .[0] == [\"31555\", 14, 9, 2]" report --json
assert_json '(has("communes") | not) and .departments == []' report --agreement Mairie --json
says Toulouse report
report --agreement SIEG --pdf "$WORK/report.pdf" >/dev/null
says Toulouse pdftotext "$WORK/report.pdf" -
if prints Blagnac pdftotext "$WORK/report.pdf" -; then fail "a single household is named"; fi
[ -z "$kept" ] || cp "$WORK/report.pdf" "$kept"
