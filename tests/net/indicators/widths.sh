#!/usr/bin/env bash
# Law: two weeks after a quarter, the range of its I03 is at most 10 % wide. Once all workshops have
# agreed to monthly totals, every past month is exact. widths.py describes the region.
# usage: widths.sh [SEED]
# area: indicators
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/year.bash
export WORK BIN SEED=${1:-1} YEAR=$((year + 1))
shops=(shop{0..6})
declare -A round

widths() { LD_PRELOAD=$LATE tests/net/indicators/widths.py "$@"; }
round_of() { private_sql "$1" "SELECT value FROM facts WHERE name = 'totals-round'"; }
has_new_round() { [ "$(round_of "$1")" != "${round[$1]}" ]; }
note_rounds() { for shop in "${shops[@]}"; do round[$shop]=$(round_of "$shop"); done; }
await_rounds() {
	for shop in "${shops[@]}"; do
		wait_for 60 "$shop has sent what is due" has_new_round "$shop"
	done
}
deliver() { wait_for 60 "the authority holds all" knows_all authority "${shops[@]}"; }
# live_until MONTH: the workshops type until its 2nd, and then send their totals
live_until() {
	on_day "$YEAR-$1-02" authority "${shops[@]}"
	widths type "$YEAR-$1-02"
	note_rounds
	on_day "$YEAR-$1-15" authority "${shops[@]}"
	await_rounds
}

make_authority
for shop in "${shops[@]}"; do make_node workshop "$shop" --commune 31555; done
running=(authority)
for month in 0{2..9} 10; do live_until "$month"; done
widths type "$YEAR-10-15"
deliver
widths check "$YEAR-10-15"

say "all workshops agree"
note_rounds
for shop in "${shops[@]}"; do exits 0 trac "$shop" config set monthly_totals yes; done
await_rounds
deliver
widths exact "$YEAR-10-15"
live_until 11
deliver
widths exact "$YEAR-11-02"
