#!/usr/bin/env bash
# Kills at random moments while a store shrinks, and while it grows again: nothing that was recorded
# here is lost, and the store is sound each time. KILLS of either (3), EVENTS (5000).
# area: partners
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
KILLS=${KILLS:-3}
EVENTS=${EVENTS:-5000}

pause() { read -rt "0.$(printf %03d "$1")" -u "$SILENT" || true; }
sound() {
	trac alpha store check --quiet >"$WORK/out" 2>&1 || fail "after kill $1: $(cat "$WORK/out")"
	rm -rf "$WORK/own"
	trac alpha log export --quiet --log alpha "$WORK/own" || fail "after kill $1: no own log"
	grep -rqx 100 --include=checkpoint "$WORK/own" || fail "after kill $1: own events are missing"
}

make_authority
start_hubs lille metz
make_node workshop beta --commune 31555
start beta
make_node workshop alpha --commune 31555
trac alpha scope all >/dev/null
start alpha
{
	echo "kind,date,serial,maker,place"
	seq -f "stocked,2025-03-05T10:00:00Z,SN%08.0f,Dell,shop" 1 "$EVENTS"
} >"$WORK/many.csv"
trac beta import --quiet "$WORK/many.csv"
head -n 101 "$WORK/many.csv" | sed 's/SN/OWN/' >"$WORK/few.csv"
trac alpha import --quiet "$WORK/few.csv"
wait_for 90 "alpha holds all" field_is alpha entries $((EVENTS + 100))
for hub in lille metz; do wait_for 60 "$hub holds all" field_is $hub entries $((EVENTS + 100)); done
shown() { trac alpha scope own | grep ' unneeded events can now be removed'; }
wait_for 60 "two hubs show the rest" shown
stop alpha
cp -a "$WORK/alpha/store" "$WORK/whole"
size=$(stat -c %s "$WORK/whole/data.mdb")

say "$KILLS kills while the store shrinks"
for ((i = 1; i <= KILLS; i++)); do
	trac alpha scope own >/dev/null 2>&1 &
	victim=$!
	pause $((RANDOM % 600))
	pkill -KILL -P "$victim" 2>/dev/null || true
	kill -KILL "$victim" 2>/dev/null || true
	wait "$victim" 2>/dev/null || true
	sound "$i"
	[ "$(stat -c %s "$WORK/alpha/store/data.mdb")" -gt $((size / 2)) ] && continue
	rm -rf "$WORK/alpha/store"       # it had been ready: once more
	cp -a "$WORK/whole" "$WORK/alpha/store"
done
trac alpha scope own | grep -q '^Removed ' || fail "it does not shrink in the end"

say "$KILLS kills while it grows again"
trac alpha scope all >/dev/null
for ((i = 1; i <= KILLS; i++)); do
	start alpha
	pause $((RANDOM % 400))
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	sound "$i"
done
start alpha
wait_for 90 "alpha holds all again" field_is alpha entries $((EVENTS + 100))
check_all
