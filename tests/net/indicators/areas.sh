#!/usr/bin/env bash
# A hub counts and reports a region or several départements, with the same status in every output.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
YEAR=$(published_year)
march=(--from "$YEAR-03" --to "$YEAR-03")

# gifts NODE FIRST LAST PUBLIC: gives those devices to households of Haute-Garonne
gifts() {
	local i device to='"mode": "donation", "recipient_type": "final_user", "department": "31"'
	local from='"donor_type": "company", "device_type": "laptop"'
	for i in $(seq "$2" "$3"); do
		device="\"serial\": \"5CG83${i}XYZ\", \"maker\": \"HP\", \"date\": \"$YEAR-03"
		printf '{"kind": "%s", %s}\n' \
			received "$device-02\", $from" refurbished_declared "$device-03\"" \
			made_available "$device-04\", \"id\": \"gift-$i\", \"public\": \"$4\", $to"
	done | trac "$1" record -q - 2>/dev/null
}
# counts NODE NUMBER OPTION...
counts() { assert_json ".figures[0].numerator == $2" trac "$1" indicators I01 --json "${@:3}"; }

make_authority
next_port
make_node hub hub --commune 31555 --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
make_node workshop south --commune 31555
make_node workshop west --commune 35238
start_before_report south
start_before_report west
gifts south 10 29 low_income
gifts south 30 39 everyone
gifts west 40 41 low_income
trac south record -q cost_recorded item=labour amount=900 tax_included=no "date=$YEAR-03-05"
report_households authority south west
start hub
wait_for 120 "the hub has the totals" has_reports hub south west

say "an area is typed by name or by code, at a hub, at a workshop and in the API"
for node in hub west; do
	counts $node 30 --region 76
	counts $node 2 --region bretagne
	counts $node 32 --department '31, 35,31'
	counts $node 32 --region Occitanie --department 31,35
	counts $node 0 --region ile-de-france --department 2a,9
done
refused 64 'not a region' trac hub indicators --region Atlantide
refused 65 "no département 'XY'" trac hub indicators --department 31,xy
refused 64 region trac hub indicators --region 76 --publish "$WORK/data"
start_api hub
token=$(new_token hub erp read)
curl_answers 200 GET '/indicators?id=I01&region=Bretagne' --oauth2-bearer "$token"
[ "$(jq '.figures[0].numerator' "$WORK/out")" = 2 ] || fail "the API: $(<"$WORK/out")"
curl_answers 400 GET '/indicators?region=Atlantide' --oauth2-bearer "$token"

say "the application offers regions, and takes a list of départements"
enter_web hub
page() { curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site/report?period=$YEAR-03/$YEAR-03&$1"; }
says 'value="r:53">Bretagne' page of=
says 'Devices collected <strong>2<' page of=r:53
says 'name="departments"' page of=several
says 'selected>Haute-Garonne, Ille-et-Vilaine' page departments=31,+35

say "the report and the indicators agree on each status"
for area in --region={76,53} --department=31,35; do
	trac hub report "$area" "${march[@]}" --json >"$WORK/report"
	for pair in collected:I01 given:I03t low_income:I03 weight:I31 co2e:I20; do
		status=$(jq ".figures[] | select(.id == \"${pair%:*}\").period.status" "$WORK/report")
		assert_json ".figures[0].status == $status" \
			trac hub indicators "${pair#*:}" "$area" "${march[@]}" --json
	done
done
assert_json '.costs | length > 1 and all(.before_tax.status == "at_least")' cat "$WORK/report"
for pair in '--by=month at_least' '--by=type at_least' '--by=region exact' \
	'--by=region,type exact' '--by=type,month at_least' '--region=76 exact'; do
	assert_json ".figures[0].status == \"${pair#* }\"" \
		trac hub indicators I30 "${pair% *}" "${march[@]}" --json
done

# published: prints the low-income count of the year for France, and its status
published() {
	rm -rf "$WORK/data"
	trac hub indicators --publish "$WORK/data" >/dev/null && python3 -c 'import csv, sys
for row in csv.DictReader(open(sys.argv[1])):
    if (row["periode"], row["territoire_code"]) == (sys.argv[2], "FR"):
        print(row["remis_menages_modestes"], row["remis_menages_modestes_statut"])' \
		"$WORK/data/indicateurs.csv" "$YEAR"
}
publish_years hub
wait_for 120 "the hub publishes the year" prints '^20 at_least' published

say "a public report names its area, and no difference reveals the two households of west"
signed() { trac hub report "$@" --year "$YEAR" --public --pdf "$WORK/report.pdf" --json; }
assert_json '.region == "76"
	and [.figures[] | select(.id | test("^low_income")).period.value] == ["20", null]
	and all(.months[].low_income; .value == null)' signed --region Occitanie
says 'Occitanie' pdftotext "$WORK/report.pdf" -
exits 0 trac hub verify "$WORK/report.pdf"

say "a published count loses its withdrawn hand-overs"
printf '{"kind": "corrected", "target": "gift-%s", "reason": "did_not_occur"}\n' {10..24} |
	trac south record -q -
wait_for 60 "the count is a lower bound" prints '^5 at_least' published
assert_json '.figures[] | select(.id == "low_income").period
	== {value: "5", status: "at_least", at_most: null}' signed
