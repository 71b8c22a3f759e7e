#!/usr/bin/env bash
# Law: in a random year of a small region, an exact I03 equals a separate ledger (ledger.py), and a
# lower bound never exceeds it. Once every total is in, the command, the report and the PostgreSQL
# copy agree. One workshop works offline for months, and the hubs lose contact over the new year.
# usage: ledger.sh [SEED]
# area: indicators
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/year.bash
. tests/net/export/postgres.bash
may_be_apart || exit 0
export WORK BIN SEED=${1:-1} YEAR=$((year + 1))
year=$YEAR next=$((YEAR + 1)) shops=(large small remote)

ledger() { LD_PRELOAD=$LATE tests/net/indicators/ledger.py "$@"; }
round_of() { private_sql "$1" "SELECT value FROM facts WHERE name = 'totals-round'"; }
has_new_round() { [ "$(round_of "$1")" != "${round[$1]:-}" ]; }
# public HUB: prints the year's number on the pages of that hub
public() {
	visit "${site[$1]}/years.csv?period=$year&department=" | awk -F, 'NR == 2 { print $2 }'
}
is_public() { [ "$(public "$1")" ]; }
reported() {
	trac east report --year "$year" --json "${@:2}" |
		jq -r ".figures[] | select(.id == \"$1\").period.value"
}

# settle SHOP...: waits until the servers that run hold all that these workshops have recorded
settle() {
	local hub
	for hub in "${hubs[@]}" authority; do
		wait_for 60 "$hub holds all" knows_all "$hub" "$@"
	done
	ledger deliver "$@"
}
# live_month NUMBER: the 12th of a month, from 0 for January
live_month() {
	local name online=(large small)
	case $1 in 3 | 4 | 5 | 10 | 11 | 12) ;; *) online+=(remote) ;; esac
	case $1 in 11 | 12 | 13) hubs=(east) ;; *) hubs=(east west) ;; esac
	on_day "$(date -d "$year-01-12 +$1 months" +%F)" authority "${hubs[@]}" "${online[@]}"
	if [ ${#online[@]} = 2 ]; then
		start remote unshare -rn env "LD_PRELOAD=$LATE"
		running+=(remote)
	fi
	for name in "${shops[@]}"; do
		[ "$1" = 0 ] || wait_for 60 "$name has sent what is due" has_new_round "$name"
		round[$name]=$(round_of "$name")
	done
	ledger live "$1" "${shops[@]}"
	settle "${online[@]}"
	for name in "${hubs[@]}"; do ledger check "$name" "${site[$name]}"; done
}

make_authority
declare -A site round commune=([large]=31555 [small]=82121 [remote]=09122)
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	site[$hub]=http://127.0.0.1:$PORT
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT"
	start $hub
done
for shop in "${shops[@]}"; do
	make_node workshop "$shop" --commune "${commune[$shop]}"
	start "$shop"
done
running=(authority east west "${shops[@]}")

for month in {0..13}; do live_month "$month"; done
if is_public east; then fail "east publishes a count that west, which is absent, cannot know"; fi

say "every workshop completes its hand-overs, and sends what waits"
ledger complete "${shops[@]}"
for shop in "${shops[@]}"; do trac "$shop" indicators send --yes --quiet; done
settle "${shops[@]}"
read -r truth hand_overs < <(ledger count)
assert_json ".figures[0] | .numerator == $truth and .status == \"exact\"" \
	trac east indicators I03 --year "$year" --json
[ "$(reported low_income)" = "$truth" ] || fail "the report has $(reported low_income), not $truth"
assert_json ".confidential and ([.workshops[].low_income.value | tonumber] | add) == $truth" \
	trac east report --year "$year" --json
database_create
printf 'sql = "host=%s dbname=tracd user=tracd"\n' "$PG" >>"$WORK/east/tracd.conf"
LD_PRELOAD=$LATE "$BIN/tracd-sql" --home "$WORK/east" --once
copied=$(sql "select value, status from tracd.figures_by_year where year = '$year' and id = 'I03'")
[ "$copied" = "$truth,exact" ] || fail "the PostgreSQL copy has $copied, not $truth"

say "the hubs meet, and publish one number"
hubs=(east west)
on_day "$next-02-20" authority east west
wait_for 60 "west holds all" json_matches ".figures[0].numerator == $truth" \
	trac west indicators I03 --year "$year" --json
for hub in east west; do wait_for 90 "$hub publishes the year" is_public $hub; done
published=$(public east)
say "$hand_overs hand-overs, $truth low-income households, published: $published"
((hand_overs >= 260 && published * 100 >= truth * 95)) || fail "too little is published"
publish west
is_cell "$published at_least" "$year" FR
[ "$(public west) $(reported low_income --public)" = "$published $published" ] ||
	fail "the public numbers differ"
ledger check west "${site[west]}"
check_all
