#!/usr/bin/env bash
# A year whose months 1.5.0 has published as secret gains its remainders after the upgrade. The open
# data, the pages and public reports agree, and so do the hubs, also after a restore. Nothing is
# published while a hub is absent. Hand-overs without a département count in their workshop's,
# except in the months that were reported before.
# area: indicators
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/year.bash

declare -A site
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
	assert_json "$(reported low_income "$2")" trac "$1" report --year "$year" --json --public
	assert_json "$(reported low_income_residents "$4")" \
		trac "$1" report --year "$year" --department 56 --json --public
}
reported() { say ".figures[] | select(.id == \"$1\").period | .value == \"$2\" and .status == \"at_least\""; }

open_stored secret-months 1.5.0
for hub in east west; do site[$hub]=$(<"$WORK/$hub.site"); done
serial=1000

say "after the upgrade, the year gains its remainders"
on_day "$next-01-20" authority east vannes
publish east
is_cell 'secret secret' "$year" 56
on_day "$next-01-20" authority east west vannes
wait_for 60 "east has the count" has_counted east years "$year-12"
publishes east 70 70 45 20
# Late totals no longer revise a month, so its zero is not repeated.
shorter_periods | diff <(sed 's/,0$/,secret/' "$WORK/before") - || fail "a month or a quarter has changed"
trac east backup "$WORK/saved" --quiet

say "late totals form a further remainder, and only an unreported month is placed"
{
	for month in {01..12}; do lives "$year-$month" 1 low_income 56; done
	lives "$year-03" 4 everyone 56
	lives "$year-03" 1 everyone
} >"$WORK/events"
record
on_day "$next-02-04" authority east vannes
trac vannes indicators send --yes --quiet
for hub in authority east; do
	wait_for 90 "$hub has the late totals" has_given $hub "$year" 114
	wait_for 90 "$hub has January" has_given $hub "$next" 4
done
for name in vannes east; do
	for expected in "$year [[\"\",2],[\"29\",36],[\"56\",76]]" "$next [[\"\",1],[\"56\",3]]"; do
		assert_json \
			"[.figures[] | [.group // \"\", .numerator]] | sort == ${expected#* }" \
			trac $name indicators I03t --year "${expected%% *}" --by destination --json
	done
done
assert_json '.figures[0].denominator == 1' trac east indicators I09d --year "$next" --json
on_day "$next-02-10" "${running[@]}"
publishes east 70 70 45 20
on_day "$next-02-11" "${running[@]}" west
for hub in east west; do
	wait_for 60 "$hub has the count" has_counted $hub years "$next-01"
	wait_for 90 "$hub has the late totals" has_given $hub "$year" 114
	publishes $hub 80 80 55 20
done

say "east is restored from before the late totals"
on_day "$next-02-12" authority west
mv "$WORK/east/keys" "$WORK/keys"
rm -r "$WORK/east"
trac east restore --from "$WORK/saved" --keys "$WORK/keys" >/dev/null
has_counted east years "$year-12" || fail "the backup lacks the table: $(table east years)"
on_day "$next-02-13" east west
wait_for 90 "east has adopted" has_counted east years "$next-01"
wait_for 90 "east has the late totals" has_given east "$year" 114
on_day "$next-02-14" authority east west
wait_for 90 "east has left its quarantine" field_is east quarantine false
publishes east 80 80 55 20
check_all
