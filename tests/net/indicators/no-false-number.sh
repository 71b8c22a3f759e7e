#!/usr/bin/env bash
# On no day does a hub show a false number: on its pages, in their downloads, in a publication or in
# trac indicators. Two hubs show the same numbers, although one of them is off on the first 10th.
# By default it visits five days of four workshops. EVERY_DAY=1 visits each of 101 days with 13.
# area: indicators
# cost: heavy
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=UTC
late_clock || exit 0
shops=4 days=(0 2 9 11 40)
[ -z "${EVERY_DAY:-}" ] || { shops=13 && mapfile -t days < <(seq 0 100); }
communes=(31555 82121 09122 65440 34172 81004 30189 11069 66136 12202 32013 46042 48095)
first=$(date -d "$(date +%Y-%m-01) +$((3 - ($(date +%-m) - 1) % 3)) months" +%F)
month() { date -d "$first $1 months" +%Y-%m; }
region() { tests/net/indicators/days.py "$1" "$WORK/region" "${@:2}"; }
late() { LD_PRELOAD=$LATE "$@"; }
mkdir "$WORK"/{region,east-files,west-files}

make_authority
declare -A site
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	site[$hub]=http://127.0.0.1:$PORT
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT" --title Hub
	start $hub
done
running=(authority east west)
for ((i = 0; i < shops; i++)); do
	make_node workshop "shop$i" --title "Atelier $i" --commune "${communes[i]}"
	start "shop$i"
	running+=("shop$i")
done

has_counted() {
	local table
	table=$(private_sql "$1" "SELECT value FROM facts WHERE name = 'households-published'")
	[ "$(sed -n 2p <<<"$table")" = "$2" ]
}
fetch_all() {
	local to=$WORK/$1-files place query by urls=()
	for place in FR R76 82 09; do
		query="department=${place#FR}&period=$(month -4)/"
		urls+=(-o "$to/months-$place" "${site[$1]}/months.csv?$query"
			-o "$to/figures-$place" "${site[$1]}/figures.json?$query"
			-o "$to/page-$place" "${site[$1]}/?$query&lang=en")
	done
	visit --fail --fail-early "${urls[@]}" -o "$to/departments" \
		"${site[$1]}/departments.csv?department=R76&period=$(month -3)/$(month -1)"
	late trac "$1" indicators --quiet --publish "$WORK/$1/publication" --from "$(month -3)"
	cp "$WORK/$1/publication/indicateurs.csv" "$to/published"
	for by in month month,destination year,type month,type department; do
		late trac "$1" indicators I03t I03 --by $by --json | jq '{figures}' >"$to/by-$by"
	done
}
# status_is FILE KEY STATUS: of the households in that month or département
status_is() {
	[ "$(awk -F, -v key="$2" '$1 == key { print $(NF - 8) }' "$WORK/east-files/$1")" = "$3" ] ||
		fail "$today: $2 is not $3 in: $(cat "$WORK/east-files/$1")"
}

for day in "${days[@]}"; do
	today=$(date -d "$first +$day days" +%F)
	for name in "${running[@]}"; do kill "$(pid_of "$name")"; done
	for name in "${running[@]}"; do wait "$(pid_of "$name")"; done
	PIDS=()
	export LATE_S=$(($(date -d "$today 12:00" +%s) - $(date +%s)))
	hubs=(east west)
	[ "$day" -lt 9 ] || [ "$day" -gt 10 ] || hubs=(east)
	read -ra on < <(region plan "$today" $shops)
	running=(authority "${hubs[@]}" "${on[@]/#/shop}")
	for name in "${running[@]}"; do start "$name" env "LD_PRELOAD=$LATE"; done
	for i in "${on[@]}"; do
		[ ! -s "$WORK/region/$i" ] || late trac "shop$i" record - <"$WORK/region/$i" >/dev/null
	done
	counted=$(date -d "$today -9 days" '+%Y * 12 + %-m - 2')
	for hub in "${hubs[@]}"; do
		wait_for 60 "$today: $hub has the reports" json_matches \
			".unattributed == $(region unattributed)" late trac "$hub" indicators I03 --json
		wait_for 60 "$today: $hub holds all" knows_all "$hub" "${on[@]/#/shop}"
		wait_for 60 "$today: $hub has counted the households" has_counted "$hub" $((counted))
		late trac "$hub" indicators I01 >/dev/null   # waits until all entries are counted
		fetch_all "$hub"
	done
	region check "$WORK/east-files" || fail "$today: a false number"
	[ ${#hubs[@]} = 1 ] || diff -r -x 'page-*' -I computed_ms "$WORK"/{east,west}-files ||
		fail "$today: the hubs differ"
	case $day in
	0) status_is months-R76 "$(month -2)" unknown ;;
	9 | 11) status_is months-R76 "$(month -2)" at_least ;;
	40) status_is months-R76 "$(month -2)" exact ;;
	esac
done

say "the silent workshop is named, although its daemon has reported"
grep -q 'Atelier 2' "$WORK/east-files/page-09" || fail "the page does not name it"
assert_json ".workshops[] | select(.name == \"shop2\") | .recorded | startswith(\"$first\")" \
	late trac east workshops --json
says "at least" late trac east indicators I03
says "not yet known" late trac east indicators I03 --from "${today%-*}"

tests/lib/schema.py "$WORK/east/publication"/{schema.json,indicateurs.csv} || fail "not as in the schema"
check_all
