#!/usr/bin/env bash
# While an upgrade runs, trac is of one version and tracd of another: what people do each day works
# all the same, and what is repeated, then or afterwards, is recorded once.
# area: server
# cost: light
# releases: each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

need_released

# works COMMAND...: exits with 0, or because something waits for a decision
works() {
	"$@" </dev/null >"$WORK/out" 2>&1 ||
		grep -qE '(needs?|waits? for) a decision' "$WORK/out" ||
		fail "$shop: $*: $(cat "$WORK/out")"
	# "does not know yet whether" is about copies of the events, not about versions
	if grep -P 'does not know(?! yet whether)|unknown to|are the same version' "$WORK/out"; then
		fail "$shop: $*"
	fi
}
# repeat SIZE: what is recorded once, however often it is said
repeat() {
	works trac "$shop" import --quiet "$WORK/$shop.csv"
	works trac "$shop" import --quiet tests/vectors/bench/vm-elitebook
	works trac "$shop" record --quiet graded --lot "$shop" grade=B
	field_is "$shop" own_size "$1" || fail "$shop has $(field "$shop" own_size) events, not $1"
}
each_day() {
	local verb
	works trac "$shop" record --quiet stocked serial="$1" maker=HP place=shop
	printf '%s\n' "$1" graded B '' quit | trac "$shop" scan >"$WORK/out" 2>&1 ||
		fail "scan: $(cat "$WORK/out")"
	for verb in "show $1" stock status review peers members alarms limbo "lot $shop"; do
		# shellcheck disable=SC2086
		works trac "$shop" $verb
	done
}
# the pages of trac web, as a browser enters them
pages() {
	local address enter page
	rm -f "$WORK/address"
	XDG_RUNTIME_DIR=$WORK/$shop XDG_STATE_HOME=$WORK/$shop "$BIN/trac" --home "$WORK/$shop" web \
		--no-browser --json >"$WORK/address" &
	PIDS+=($!)
	wait_for 10 "an address" test -s "$WORK/address"
	address=$(sed 's/.*"address": "//; s/".*//' "$WORK/address")
	enter=$(curl -s "$address" | sed -n 's|.*url=/\([^"]*\)".*|\1|p')
	address=${address%%\?*}
	curl -sfL -c "$WORK/jar" -o "$WORK/out" "$address$enter" || fail "trac web lets nobody in"
	for page in "" devices "device?query=$1" lots import scan print node; do
		works curl -sf -b "$WORK/jar" "$address$page"
	done
}

make_authority
for old in "${released[@]}"; do
	shop=shop-${#PIDS[@]}
	make_node workshop "$shop" --commune 31555
	older "$shop"
	printf '%s\n' kind,date,serial,maker,place,lot \
		"stocked,2026-03-12,5CG8A$shop,HP,shop,$shop" \
		"stocked,2026-03-12,5CG8B$shop,#N/A,shop,$shop" >"$WORK/$shop.csv"
	say "tracd of ${old%/bin}, trac of today"
	BIN=$old
	start "$shop"
	works trac "$shop" import --quiet "$WORK/$shop.csv"
	BIN=$TODAY
	repeat 5
	repeat 5
	[ "$old" = "${release[0.1.0]:-}" ] || { each_day 5CG8123ABC; pages 5CG8123ABC; }
	size=$(field "$shop" own_size)
	say "then both are of today"
	stop "$shop"
	start "$shop"
	repeat "$size"
	[ "$old" != "${release[0.1.0]:-}" ] || continue
	say "tracd of today, trac of ${old%/bin}"
	BIN=$old
	repeat "$size"
	each_day 5CG8123ABD
	BIN=$TODAY
	repeat $((size + 2))
done
check_all
