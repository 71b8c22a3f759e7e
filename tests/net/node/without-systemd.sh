#!/usr/bin/env bash
# tracd-run runs a hub and the jobs of its timers, and leaves nothing behind when tracd stops.
# area: node
# cost: waiting
. "$(dirname "$0")/../begin.bash"
late_clock || exit 0
export TRAC_HOME=$WORK/lille TZ=UTC

# run_hub DAYS: starts tracd-run in a session of its own, so many days ahead
run_hub() {
	LATE_S=$(($1 * 86400)) LD_PRELOAD=$LATE setsid "$BIN/tracd-run" &>>"$WORK/lille/tracd.log" &
	PIDS+=($!)
	say $! >"$WORK/lille/pid"
}
has_backup() { trac lille restore --check "$WORK/lille.backups/$(date -d "$1 days" +%F)"; }
has_ended() { ! pgrep --session "$(pid_of lille)" --runstates R,S,D; }
is_waiting() { pgrep --session "$(pid_of lille)" tail; }

make_authority
make_node hub lille
receive authority 5CG7NIGHT1
printf '#!/bin/sh\necho "$*" >>%s\n' "$WORK/alerts" >"$WORK/alert"
chmod +x "$WORK/alert"

say "doctor promises no backup that nothing will make"
rm "$WORK"/lille/last-backup
start lille
json_matches '.checks[] | select(.check == "backup") | .says | contains("no backup")' \
	trac lille doctor --json || fail "$(trac lille doctor)"
stop lille

say "the first backup is made at once, and the first publication waits for a 10th"
run_hub 0
wait_for 60 "a backup" has_backup 0
wait_for 60 "the jobs are done" is_waiting
[ ! -e "$WORK/lille/publication" ] || fail "a new hub has published"
stop lille
wait_for 30 "the jobs have ended with tracd" has_ended

say "40 days later, the missed jobs run, and alerts reach their program"
printf 'alert_program = "%s"\nbackup_copy = "%s"\n' "$WORK/alert" "$WORK/unplugged" \
	>>"$WORK/lille/tracd.conf"
stop authority
LATE_S=$((40 * 86400)) start authority env "LD_PRELOAD=$LATE"
run_hub 40
wait_for 60 "a new backup" has_backup 40
wait_for 60 "a publication" test -s "$WORK/lille/publication/indicateurs.csv"
wait_for 60 "the copy was tried" grep -q 'unplugged is not on another disk' "$WORK/lille/tracd.log"
wait_for 150 "an alert" test -s "$WORK/alerts"
stop lille

say "in the background, it returns once the node answers, or with the reason why it does not"
trac alone init standalone --name Lac --commune 31555 >/dev/null
export TRAC_HOME=$WORK/alone
echo 'nonsense = 1' >>"$TRAC_HOME/tracd.conf"
refused 1 nonsense "$BIN/tracd-run" --background
sed -i /nonsense/d "$TRAC_HOME/tracd.conf"
exits 0 "$BIN/tracd-run" --background
exits 0 "$BIN/tracd-run" --background
wait_for 60 "its backup" trac alone restore --check "$TRAC_HOME.backups"
daemon() { say "$(<"$TRAC_HOME/store/writer.lock")"; }
PIDS+=("$(ps -o ppid= -p "$(daemon)" | tr -d ' ')")
say "${PIDS[-1]}" >"$WORK/lille/pid"

say "after each crash, tracd starts again a little later"
for delay in 1 2; do
	kill -KILL "$(daemon)"
	wait_for 30 "the crash is logged" grep -q "status 137, .* again in $delay s" "$TRAC_HOME.log"
	wait_for 30 "the node answers" trac alone status
done
kill "${PIDS[-1]}"
wait_for 30 "it has ended" has_ended
says stopped tail -n 1 "$TRAC_HOME.log"
