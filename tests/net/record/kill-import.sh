#!/usr/bin/env bash
# SIGKILL of trac, then of tracd, during an import: every acknowledged event is
# stored once, and repeating the import completes the file. So it is when tracd is
# killed at any moment while it puts its index in order: KILLS times (5).
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

rows=${ROWS:-20000}
make_authority
make_node workshop alpha
{
	echo "kind,date,commune,serial,maker,place"
	seq -f "stocked,2025-03-05T10:00:00Z,31555,SN%08.0f,Dell,shop" 1 "$rows"
} >"$WORK/all.csv"

# begin: starts an import in the background
begin() {
	"$BIN/trac" --home "$WORK/alpha" import --json "$WORK/all.csv" >"$WORK/import" &
	import=$!
}
goes_on() { [ "$(field alpha own_size)" -gt "$before" ]; }

start alpha
before=0
begin
wait_for 30 "the import goes on" goes_on
kill -KILL "$import"
wait "$import" 2>/dev/null || true
say "trac killed: $(field alpha own_size) events"

begin
for round in 1 2 3 4; do
	before=$(field alpha own_size)
	[ "$before" -lt "$rows" ] || break
	wait_for 30 "round $round: the import goes on" goes_on
	seen=$(field alpha own_size)
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	start alpha
	kept=$(field alpha own_size)
	say "tracd killed: $before before, $seen seen acknowledged, $kept kept"
	[ "$kept" -ge "$seen" ] || fail "lost acknowledged events: $seen, then $kept"
	trac alpha show "SN$(printf %08d "$seen")" >"$WORK/show" || fail "event $seen is not found"
done
wait "$import" || fail "the import did not go on"
field_is alpha own_size "$rows" || fail "$(field alpha own_size) entries, not $rows"
wait_for 60 "the authority holds all" field_is authority entries "$rows"
trac alpha show SN00000001 --json >"$WORK/show" || fail "the first is not found"
trac alpha show "SN$(printf %08d "$rows")" --json >"$WORK/show" || fail "the last is not found"

say "killed at any moment after an import of a few"
KILLS=${KILLS:-5}
for ((i = 1; i <= KILLS; i++)); do
	{
		echo "kind,date,commune,serial,maker,place"
		seq -f "stocked,2025-03-06T10:00:00Z,31555,K$i-%04.0f,Dell,shop" 1 500
	} >"$WORK/few.csv"
	trac alpha import --quiet "$WORK/few.csv"
	# the index is written after a second, and then merged
	printf -v nap '1.%03d' $((RANDOM % 1000))
	read -rt "$nap" -u "$SILENT" || true
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	start alpha
	trac alpha show "K$i-0500" >"$WORK/show" || fail "kill $i: the last event is not found"
done
for ((i = 1; i <= KILLS; i++)); do
	trac alpha show "K$i-0001" >"$WORK/show" || fail "an event of import $i is not found"
done
check_all
