#!/usr/bin/env bash
# The events of an action, its shelves and its notes are all recorded or all absent: if trac is
# killed, if tracd is killed, if the disk fails, and if the private database is locked.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
installed strace || { say "missing: strace"; exit 0; }

build_obstacles
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop env "LD_PRELOAD=$PRELOAD"
round=0

# Receives two new devices on the shelf A.
prepare() {
	round=$((round + 1))
	devices=("5CG1${round}00AAA" "8CC2${round}00BBB")
	trac shop record -q received "${devices[@]}" maker=HP type=laptop shelf=A
	move=(record -q stored "${devices[@]}" grade=b shelf=B "note=round $round")
}
# Prints the number of events, the shelf and the number of notes of each device.
observe() {
	local device
	for device in "${devices[@]}"; do
		trac shop show "$device" --json | jq -j '.devices[0].events | length'
		private_sql shop "SELECT shelf,
			(SELECT count(*) FROM notes WHERE device = '$device')
			FROM placements WHERE device = '$device' AND NOT is_undone
			ORDER BY id DESC LIMIT 1"
	done | paste -sd ' '
}
ABSENT='1A|0 1A|0' WHOLE='3B|1 3B|1' UNDONE='5A|1 5A|1'
is() { [ "$(observe)" = "$1" ] || fail "expected $1, found $(observe)"; }
# killed STEP WORD...: kills trac before its request with that number. False if it has fewer.
killed() {
	local status=0
	strace -qq -o /dev/null -e trace=sendto -e "inject=sendto:signal=KILL:when=$1" \
		"$BIN/trac" --home "$WORK/shop" "${@:2}" </dev/null || status=$?
	((status == 137))
} &>/dev/null

say "trac is killed before each request"
for ((step = 1; ; step++)); do
	prepare
	killed $step "${move[@]}" || break
	[[ $(observe) = @("$ABSENT"|"$WHOLE") ]] || fail "step $step: $(observe)"
done
is "$WHOLE"
((step > 3)) || fail "only $step requests were interrupted"

# Each undo that stayed unfinished would add requests to the next, and this loop would never end.
say "an undo is killed before each request, and is repeated"
for ((step = 1; ; step++)); do
	prepare
	first=$(field shop own_size)
	trac shop "${move[@]}"
	killed $step undo "shop/$first-$((first + 3))" || break
	[[ $(observe) = @("$WHOLE"|"$UNDONE") ]] || fail "step $step: $(observe)"
	trac shop undo "shop/$first-$((first + 3))" >/dev/null
	is "$UNDONE"
done
is "$UNDONE"

say "the private database is locked, although the first event does not need it"
prepare
lock shop
if trac shop "${move[@]}" 2>"$WORK/err"; then fail "recorded without the database"; fi
unlock
is "$ABSENT"
trac shop "${move[@]}"
is "$WHOLE"

say "the disk refuses the events"
prepare
commit shop # Otherwise the late commit of those events could meet the obstacle first.
ln -s "$WORK/shop/store/journal" "$OBSTACLES/flush"
exits 74 trac shop "${move[@]}"
wait "$(pid_of shop)" || true
rm "$OBSTACLES/flush"
LD_PRELOAD=$PRELOAD start_holding shop
is "$ABSENT"

say "the disk refuses the private data, and tracd is killed"
ln -s "$WORK/shop/bench/private.db-wal" "$OBSTACLES/flush"
trac shop "${move[@]}"
is_pending shop || fail "the journal is empty"
if grep -aq "round $round" "$WORK/shop/store/journal"; then fail "the note is not encrypted"; fi
crash shop
rm "$OBSTACLES/flush"
start shop
is "$WHOLE"
check_all
