#!/usr/bin/env bash
# A workshop's report keeps agreements and tax bases apart, and its PDF is signed.
# PICTURES=DIR keeps the files there.
# area: report
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
kept=${PICTURES:-}

make_authority
start_hubs lille metz
make_node workshop alpha --commune 31555 --title 'Atelier Alpha'
start alpha
wait_for 60 "alpha keeps only its own logs" field_is alpha scope own
# The name of a person makes the log have a code in place of this name.
sieg='SIEG Jean Dupont'

event() { # KIND FIELD=VALUE...
	jq -cn --args '$ARGS.positional | map(capture("(?<key>[^=]*)=(?<value>.*)"))
		| from_entries' "kind=$1" "${@:2}"
}
serial=100
give() { # COUNT MONTH AGREEMENT PUBLIC DEPARTMENT: only the arrival names the agreement
	local device weight
	for _ in $(seq "$1"); do
		device=("serial=5CG8123$((++serial))" maker=HP) weight=()
		((serial % 2)) || weight=(weight_grams=2000)
		event received "${device[@]}" origin=external donor_type=company \
			device_type=laptop date="$2-02" ${3:+"agreement=$3"}
		event identified "${device[@]}" device_type=laptop no_medium=yes date="$2-03" \
			"${weight[@]}"
		event refurbished_declared "${device[@]}" date="$2-04"
		event made_available "${device[@]}" mode=solidarity_sale price_cents=50.00 \
			recipient_type=final_user public="$4" department="$5" date="$2-12"
	done
}
cost() { event cost_recorded item="$1" amount_cents="$2" tax_included="$3" date="$4" "${@:5}"; }
{
	give 2 2024-01 "$sieg" low_income 31
	give 6 2025-02 "$sieg" low_income 31
	give 5 2025-03 "$sieg" everyone 31
	give 5 2025-03 "$sieg" low_income 81
	give 5 2025-04 "$sieg" everyone 81
	give 1 2025-04 "$sieg" low_income 09
	give 3 2025-04 Mairie low_income 31
	give 4 2025-05 '' low_income 31
	cost labour 100.00 no 2025-03-31 "agreement=$sieg"
	cost part 12.50 yes 2025-03-31 "agreement=$sieg"
	cost part 120.00 yes 2025-03-31 agreement=Mairie
	cost structure 1000.00 no 2025-03-31
	event training_given people=8 minutes=120 type=first_steps frame=follow_up date=2025-06-02 \
		"agreement=$sieg"
} | trac alpha record --quiet -
wait_for 30 "the server has all events" knows_all authority alpha
assert_json '.devices[0].events[0].agreement | startswith("x-")' \
	trac authority show 5CG8123101 --json

report() { trac alpha report --to 2025-12 "$@"; }
# is TABLE ID COLUMN VALUE [STATUS]: in the report that was last printed as JSON
is() {
	json_matches ".$1[] | select(.id == \"$2\").$3 | \"\\(.value) \\(.status)\" == \"$4 ${5:-exact}\"" \
		cat "$WORK/out" || fail "not $*: $(jq -c ".$1[] | select(.id == \"$2\")" "$WORK/out")"
}

say "contracts and tax bases stay apart"
costs() { trac alpha indicators I30 I30t --member alpha --json "$@"; }
assert_json '[.figures[].value] == ["1100.00", "132.50"]' costs
assert_json '[.figures[].value] == ["100.00", "12.50"]' costs --agreement "$sieg"
assert_json '[.figures[].value] == ["0.00", "120.00"]' costs --agreement mairie
assert_json '[.figures[].value] == ["1000.00", "0.00"]' costs --agreement ''
refused 0 'including 100.00 EUR recorded under agreements' \
	trac alpha indicators --member alpha --budget 200
refused 0 'omits 12.50 EUR' trac alpha indicators --agreement "$sieg" --budget 200
says '24' trac alpha indicators I03t --agreement "$sieg"
assert_json '.figures[0].value == "14"' trac alpha indicators I03 --agreement "$sieg" --json

say "devices take the agreement under which they arrived"
exits 0 report --agreement "$sieg" --budget 200 --json
is figures collected period 22
is figures low_income period 12
is figures low_income earlier 2
is figures sales period 1100.00
is figures trained period 8
is figures trained earlier null unknown
is figures satisfaction period null unknown
is figures delay period 10.0
is figures weight period 22.000 at_least
is figures co2e period 1207.800
is costs total before_tax 100.00
is costs total with_tax 12.50
is balance advance period 80.00
is balance balance period 20.00
is months 2025-03 given 10
is departments 31 low_income 6
is departments others given 11
exits 0 report --agreement '' --json
is figures given period 4
is figures given earlier null unknown
assert_json '.balance == [] and .departments == []' report --agreement '' --json
exits 0 report --json
is figures given period 29
is figures costs period 1100.00

say "a budget is kept, with its advance and its tax basis"
exits 0 report --agreement Mairie --budget 1000 --advance 50 --with-tax
exits 0 report --agreement Mairie --json
is balance overpaid period 380.00
says 'The budget is annual' report --agreement Mairie --from 2025-02
refused 64 'not a percentage' report --agreement Mairie --budget 10 --advance 140
refused 64 'belongs to an agreement' report --budget 10
refused 64 'Check the first and the last month' report --from 2026-01
refused 64 'only its own activity' report --department 31
refused 64 'a hub does not know the agreements' trac authority report --agreement Mairie
refused 65 'only a workshop can count' trac authority indicators --agreement Mairie

say "the files have the same numbers, and need no hub"
for hub in authority lille metz; do stop "$hub"; done
pdf=$WORK/report.pdf
exits 0 report --agreement "$sieg" --pdf "$pdf" --workbook "$WORK/report.xlsx"
for row in 'Weight reused | kg | 22 | at least | 2 |' 'Estimated balance | € | 20 |' \
	'Requests met |  |  |'; do
	says "$row" tests/lib/book.py "$WORK/report.xlsx"
done
if installed pdftotext; then
	exits 0 pdftotext -layout "$pdf" -
	for text in "$sieg" 'Weight reused at least 22.0 kg' 'Estimated balance 20' \
		'not in the balance' 'pour les organisations, version 1, 2023, page 42'; do
		[[ $(tr -s ' \n' ' ' <"$WORK/out") = *"$text"* ]] || fail "the PDF lacks \"$text\""
	done
fi
if [ "$kept" ]; then
	LANGUAGE=fr LANG=fr_FR.UTF-8 LC_ALL='' report --agreement "$sieg" --pdf "$kept/report.pdf"
	report --agreement "$sieg" >"$kept/report.txt"
fi

valid_pdf "$pdf"

say "the funder verifies the PDF, and any change is found"
verify() { trac funder verify --authority "$VKEY" "$@"; }
says 'signed: Atelier Alpha' verify "$pdf"
assert_json '.report and .from == "2025-01" and .to == "2025-12"' verify "$pdf" --json
LC_ALL=C sed '1s/%PDF-1\../%PDF-1.0/' "$pdf" >"$WORK/changed.pdf"
refused 2 'changed after it was signed' verify "$WORK/changed.pdf"
{ cat "$pdf" && echo '% more'; } >"$WORK/longer.pdf"
refused 2 'changed after it was signed' verify "$WORK/longer.pdf"
if installed chromium; then
	exits 0 /usr/bin/python3 tests/net/browse.py "$(realpath "$BUILD/verify.html")" "$VKEY" \
		"$pdf" "$WORK"/{changed,longer}.pdf
	grep -q "^$pdf yes .*Atelier Alpha" "$WORK/out" || fail "the page /verify: $(cat "$WORK/out")"
	[ "$(grep -c '[.]pdf no ' "$WORK/out")" = 2 ] || fail "the page /verify: $(cat "$WORK/out")"
else
	say "missing: chromium, so the page /verify is not tested"
fi
trac other init authority --network "$NETWORK" --name other --listen 127.0.0.1:1 \
	--address 127.0.0.1:1 >/dev/null
exits 2 trac funder verify "$pdf" --authority "$WORK/other/authority.vkey"
for hub in authority lille metz; do start "$hub"; done
check_all
