#!/usr/bin/env bash
# Laws, in a random year of a small region: every range of I03 contains the number of a separate
# ledger (ledger.py), and no new total widens one. Once every total is in, the command, the report
# and the PostgreSQL copy agree. One workshop works offline for months, one runs the last release,
# one is restored, one is lost, and the hubs lose contact over the new year.
# usage: ledger.sh [SEED]
# area: indicators
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/year.bash
. tests/net/export/postgres.bash
may_be_apart || exit 0
need_released
export WORK BIN OLD_BIN=$RELEASED OLD_WITHDRAWS='' SEED=${1:-1} YEAR=$((year + 1))
year=$YEAR next=$((YEAR + 1)) shops=(large small remote old closing)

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

# has_log HUB SHOP
has_log() {
	local size programs=$BIN
	[ "$2" != old ] || programs=$OLD_BIN
	size=$(BIN=$programs field "$2" own_size)
	prints "^$2,.*,$size,20" trac "$1" members --csv --detail
}
# settle SHOP...: waits until the servers that run hold all that these workshops have recorded
settle() {
	local hub name
	for hub in "${hubs[@]}" authority; do
		for name; do wait_for 60 "$hub holds all of $name" has_log "$hub" "$name"; done
	done
	ledger deliver "$@"
	for hub in "${hubs[@]}"; do ledger check "$hub" "${site[$hub]}"; done
}
# The backup is older than the workshop's last totals.
restore_large() {
	stop large
	rm -rf "${WORK:?}/large" "$WORK/large.fence"
	LD_PRELOAD=$LATE trac large restore --keys "$WORK/backup" \
		--passphrase-file "$WORK/passphrase" >/dev/null
	start large env "LD_PRELOAD=$LATE"
	wait_for 90 "large may record again" field_is large quarantine false
}
# Its last month is in no total, so the authority counts that from paper.
lose_closing() {
	local size
	size=$(field closing own_size)
	stop closing
	running=(authority "${hubs[@]}" large small remote old) shops=(large small remote old)
	LD_PRELOAD=$LATE trac authority member revoke closing --reason retired --from "$size" --yes
	wait_for 60 "east names the remedy" \
		prints 'trac indicators declare' trac east indicators I03 --member closing
	refused 65 'has only' trac authority indicators declare closing "$year" 99
	refused 77 'not revoked' trac authority indicators declare large "$year" 1
	exits 0 trac authority indicators declare closing "$year" 0
	exits 0 trac authority indicators declare closing "$year" "$(ledger paper closing)"
	for hub in "${hubs[@]}"; do
		wait_for 60 "$hub has the declaration" json_matches \
			".declared_by_authority == $(ledger paper closing)
			and .figures[0].status == \"exact\"" \
			trac "$hub" indicators I03 --member closing --json
	done
	says 'declared by the authority' trac east indicators I03 --year "$year"
	assert_json '.workshops[] | select(.name == "closing") | .closed and .given > 70' \
		trac east workshops all --json
}
# live_month NUMBER: the 12th of a month, from 0 for January
live_month() {
	local name online=(large small)
	(($1 > 7)) || online+=(closing)
	(($1 < 12)) || OLD_WITHDRAWS=yes
	case $1 in 3 | 4 | 5 | 10 | 11 | 12) ;; *) online+=(remote) ;; esac
	case $1 in 11 | 12 | 13) hubs=(east) ;; *) hubs=(east west) ;; esac
	on_day "$(date -d "$year-01-12 +$1 months" +%F)" authority "${hubs[@]}" "${online[@]}"
	BIN=$OLD_BIN start old env "LD_PRELOAD=$LATE"
	running+=(old) online+=(old)
	if [[ ${online[*]} != *remote* ]]; then
		start remote unshare -rn env "LD_PRELOAD=$LATE"
		running+=(remote)
	fi
	for name in "${shops[@]}"; do
		[ "$1" = 0 ] || wait_for 60 "$name has sent what is due" has_new_round "$name"
		round[$name]=$(round_of "$name")
	done
	settle "${online[@]}"
	[ "$1" != 7 ] || restore_large
	ledger live "$1" "${shops[@]}"
	settle "${online[@]}"
	[ "$1" != 7 ] || lose_closing
	[ "$1" != 6 ] || LD_PRELOAD=$LATE trac large backup --keys "$WORK/backup" \
		--passphrase-file "$WORK/passphrase" >/dev/null
}

make_authority
declare -A site round commune=([large]=31555 [small]=82121 [remote]=09122 [old]=46042
	[closing]=48095)
say "a long passphrase for this test" >"$WORK/passphrase"
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	site[$hub]=http://127.0.0.1:$PORT
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT"
	start $hub
done
for shop in large small remote closing; do
	make_node workshop "$shop" --commune "${commune[$shop]}"
	start "$shop"
done
BIN=$OLD_BIN trac old init workshop --authority "$VKEY" --name old --peer "$JOIN" \
	--commune "${commune[old]}" >/dev/null
BIN=$OLD_BIN trac old member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
BIN=$OLD_BIN start old
running=(authority east west "${shops[@]}")

for month in {0..13}; do live_month "$month"; done
if is_public east; then fail "east publishes a count that west, which is absent, cannot know"; fi

say "every workshop has this version, completes its hand-overs, and sends what waits"
stop old
OLD_BIN=$BIN OLD_WITHDRAWS=
start old env "LD_PRELOAD=$LATE"
ledger complete "${shops[@]}"
for shop in "${shops[@]}"; do trac "$shop" indicators send --yes --quiet; done
settle "${shops[@]}"
read -r truth hand_overs repeated < <(ledger count)
read -r least most status < <(trac east indicators I03 --year "$year" --json |
	jq -r '.figures[0] | "\(.value) \(.at_most) \(.status)"')
say "$truth households are counted as $least to $most; $repeated devices were lent elsewhere before"
((least <= truth && truth <= most && most - least <= repeated)) || fail "the range is wrong"
[ "$(reported low_income)" = "$least" ] || fail "the report has $(reported low_income), not $least"
assert_json ".confidential and ([.workshops[].low_income.at_most | tonumber] | add) == $most" \
	trac east report --year "$year" --json
database_create
printf 'sql = "host=%s dbname=tracd user=tracd"\n' "$PG" >>"$WORK/east/tracd.conf"
LD_PRELOAD=$LATE "$BIN/tracd-sql" --home "$WORK/east" --once
copied=$(sql "select value, at_most, status from tracd.figures_by_year
	where year = '$year' and id = 'I03'")
[ "$copied" = "$least,$most,$status" ] || fail "the PostgreSQL copy has $copied"

say "the hubs meet, and publish one number"
hubs=(east west)
on_day "$next-02-20" authority east west
wait_for 60 "west holds all" json_matches ".figures[0].numerator == $least" \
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
