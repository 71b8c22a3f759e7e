#!/usr/bin/env bash
# A year whose months 1.5.0 has published as secret gains its remainders after the upgrade. The open
# data, the pages and signed reports agree, and so do the hubs, also after a restore. Hand-overs
# without a département count in their workshop's, except in the months that were reported before.
# area: indicators
# cost: waiting
# releases: 1.5.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=UTC
need_released
late_clock || exit 0
year=$(date +%Y)
next=$((year + 1))

declare -A site programs
# on_day DATE NODE...: only these nodes run, on that day
on_day() {
	for name in "${running[@]}"; do stop "$name"; done
	export LATE_S=$(($(date -d "$1 12:00" +%s) - EPOCHSECONDS))
	running=("${@:2}")
	for name in "${running[@]}"; do
		CLOCK[$name]="env LD_PRELOAD=$LATE"
		BIN=${programs[$name]:-$TODAY} start "$name" env "LD_PRELOAD=$LATE"
	done
}
serial=0
# lives MONTH COUNT PUBLIC [DEPARTMENT]: prints the events of laptops that were given in that month
lives() {
	local i device
	for ((i = 0; i < $2; i++)); do
		printf -v device '"serial":"5CGYEAR%04d","maker":"HP","date":"%s-01T0' \
			$((++serial)) "$1"
		cat <<-END
			{${device}1:00:00Z","kind":"received","origin":"external",\
			"device_type":"laptop"}
			{${device}2:00:00Z","kind":"refurbished_declared"}
			{${device}3:00:00Z","kind":"made_available","mode":"donation",\
			"public":"$3","recipient_type":"final_user"${4:+,\"department\":\"$4\"}}
		END
	done
}
# record: records $WORK/events at the workshop
record() {
	BIN=${programs[vannes]:-$TODAY} trac vannes record --quiet - <"$WORK/events" &>/dev/null
}
# has_given HUB YEAR COUNT: the hub knows the situation of that many recipients
has_given() {
	BIN=${programs[$1]:-$TODAY} json_matches ".unattributed == 0 and .figures[0].numerator == $3" \
		trac "$1" indicators I03t --year "$2" --json
}
# table HUB NAME
table() { private_sql "$1" "SELECT value FROM facts WHERE name = 'households-$2'"; }
# has_counted HUB NAME MONTH
has_counted() { grep -qx "$(($(date -d "$3-01" '+%Y * 12 + %-m - 1')))" <(table "$1" "$2"); }
publish() {
	rm -rf "$WORK/open"
	BIN=${programs[$1]:-$TODAY} trac "$1" indicators --publish "$WORK/open" >/dev/null
}
# cell PERIOD TERRITORY [COLUMN]: prints a number of the last publication, such as "12 exact"
cell() {
	/usr/bin/python3 -c 'import csv, sys
for row in csv.DictReader(open(sys.argv[1], encoding="utf-8")):
    if [row["periode"], row["territoire_code"]] == sys.argv[2:4]:
        print(row[sys.argv[4]], row[sys.argv[4] + "_statut"])' \
		"$WORK/open/indicateurs.csv" "$1" "$2" "${3:-remis_menages_modestes}"
}
# is_cell EXPECTED PERIOD TERRITORY [COLUMN]
is_cell() { [ "$(cell "${@:2}")" = "$1" ] || fail "${*:2} is $(cell "${@:2}"), not $1"; }
shorter_periods() { grep -E "^$year-(T|[0-9])" "$WORK/open/indicateurs.csv" | cut -d, -f1,5,13; }
# publishes HUB NETWORK REGION MORBIHAN FINISTERE: the year in all outputs
publishes() {
	local place number=("${@:2}")
	publish "$1"
	for place in FR R53 56 29; do
		is_cell "${number[0]} at_least" "$year" $place
		wait_for 60 "the page of $1 has ${number[0]} for $place" json_matches \
			".chosen | .given == ${number[0]} and .status.given == \"at_least\"" \
			visit "${site[$1]}/figures.json?period=$year&department=${place#FR}"
		number=("${number[@]:1}")
	done
	assert_json ".since_2023.given == $2" visit "${site[$1]}/figures.json"
	assert_json "$(reported low_income "$2")" trac "$1" report --year "$year" --json --pdf "$WORK/all.pdf"
	assert_json "$(reported low_income_residents "$4")" \
		trac "$1" report --year "$year" --department 56 --json --pdf "$WORK/56.pdf"
	rm "$WORK/all.pdf" "$WORK/56.pdf"
}
reported() { say ".figures[] | select(.id == \"$1\").period | .value == \"$2\" and .status == \"at_least\""; }

say "a network of 1.5.0 publishes a year whose months are all secret"
BIN=${release[1.5.0]}
make_authority
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	site[$hub]=http://127.0.0.1:$PORT
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT"
	start $hub
done
make_node workshop vannes --commune 56260 --title 'Atelier de Vannes'
start vannes
running=(authority east west vannes)
for name in "${running[@]}"; do programs[$name]=$BIN; done
BIN=$TODAY
on_day "$year-12-20" "${running[@]}"
{
	for month in {01..12}; do
		lives "$year-$month" 4 low_income 56
		lives "$year-$month" 1 everyone 56
		lives "$year-$month" 2 low_income 29
		lives "$year-$month" 1 everyone 29
	done
	lives "$year-03" 1 low_income
} >"$WORK/events"
record
on_day "$next-01-04" "${running[@]}"
for hub in authority east west; do wait_for 90 "$hub has the year" has_given $hub "$year" 97; done
on_day "$next-01-10" "${running[@]}"
for hub in authority east west; do
	wait_for 60 "$hub has counted" has_counted $hub published "$year-12"
done
publish east
is_cell 'secret secret' "$year" 56
is_cell '60 exact' "$year" 56 appareils_mis_a_disposition
shorter_periods >"$WORK/before"
{ lives "$next-01" 3 low_income && lives "$next-01" 1 everyone 99; } >"$WORK/events"
record

say "east is upgraded, and the hubs of 1.5.0 refuse its new request"
unset 'programs[east]' 'programs[vannes]'
on_day "$next-01-20" "${running[@]}"
wait_for 60 "east has counted" has_counted east late "$year-12"
publishes east 70 70 45 20
shorter_periods | diff "$WORK/before" - || fail "a month or a quarter has changed"
is_cell '60 at_least' "$year" 56 appareils_mis_a_disposition
is_cell '96 at_least' "$year" R53 appareils_mis_a_disposition
is_cell '36 exact' "$year" 29 appareils_mis_a_disposition
is_cell '15 exact' "$year-T2" 56 appareils_mis_a_disposition
assert_json '.chosen.status.given_all == "at_least"' \
	visit "${site[east]}/figures.json?period=$year&department=56"
assert_json '.chosen.status.given_all == "exact"' \
	visit "${site[east]}/figures.json?period=$year&department=29"
trac east backup "$WORK/saved" --quiet

say "late totals form a further remainder, and only an unreported month is placed"
{
	for month in {01..12}; do lives "$year-$month" 1 low_income 56; done
	lives "$year-03" 4 everyone 56
	lives "$year-03" 1 everyone
} >"$WORK/events"
record
on_day "$next-02-04" "${running[@]}"
for hub in authority east west; do
	wait_for 90 "$hub has the late totals" has_given $hub "$year" 114
	wait_for 90 "$hub has January" has_given $hub "$next" 4
done
for name in vannes east west; do
	for expected in "$year [[\"\",2],[\"29\",36],[\"56\",76]]" "$next [[\"\",1],[\"56\",3]]"; do
		BIN=${programs[$name]:-$TODAY} assert_json \
			"[.figures[] | [.group // \"\", .numerator]] | sort == ${expected#* }" \
			trac $name indicators I03t --year "${expected%% *}" --by destination --json
	done
done
assert_json '.figures[0].denominator == 1' trac east indicators I09d --year "$next" --json
on_day "$next-02-10" "${running[@]}"
wait_for 60 "east has counted" has_counted east late "$next-01"
wait_for 60 "west has counted" has_counted west published "$next-01"
[ "$(table east published)" = "$(table west published)" ] || fail "the old tables differ"
publishes east 80 80 55 20
table east late >"$WORK/late"

say "west is upgraded a month later, and adopts what east has counted"
on_day "$next-03-10" authority east west
wait_for 60 "east has counted" has_counted east late "$next-02"
unset 'programs[west]'
on_day "$next-03-11" authority east west
wait_for 60 "west has adopted" has_counted west late "$next-02"
[ "$(table east late)" = "$(table west late)" ] || fail "the tables of late hand-overs differ"
publishes west 80 80 55 20

say "east is restored from before the late totals, and first reaches only a hub of 1.5.0"
on_day "$next-03-12" authority west
mv "$WORK/east/keys" "$WORK/keys"
rm -r "$WORK/east"
trac east restore --from "$WORK/saved" --keys "$WORK/keys" >/dev/null
has_counted east late "$year-12" || fail "the backup lacks the table: $(table east late)"
on_day "$next-03-12" authority east
wait_for 60 "east has the months" has_counted east published "$next-02"
on_day "$next-03-13" authority east west
wait_for 90 "east has adopted" has_counted east late "$next-02"
[ "$(table east late)" = "$(table west late)" ] || fail "the restored hub has counted alone"
publishes east 80 80 55 20
for hub in east west; do
	assert_json 'all(.alerts[]; tostring | contains("households served") | not)' \
		cat <(trac $hub status --json)
done
unset 'programs[authority]'
on_day "$next-03-13" authority east west vannes
check_all
