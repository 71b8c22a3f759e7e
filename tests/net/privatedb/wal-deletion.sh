#!/usr/bin/env bash
# Deleted data leaves the WAL at once. If a reader or a crash prevents that, the user is told, and
# tracd removes the data later.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/wal.bash
confirming never_received
is_gone() { ! grep -rqai "$1" "$WORK/shop/bench"; }
remains='a copy of deleted data remains'
has_alert() { json_matches "any(.alerts[]; tostring | test(\"$remains\"))" trac shop status --json; }
has_no_alert() { ! has_alert; }

start_shop
for name in Guivarch Morvan; do exits 0 trac shop note 5CG1111AAA "ask $name"; done
for name in Kerbrat Quemener; do exits 0 trac shop people --add "Anne $name"; done
grep -qa Guivarch "$db-wal" || fail "the name is not in the WAL"

say "an erasure, while an idle connection is open"
open_shell 'SELECT count(*) FROM person;'
exits 0 trac shop erase --name Guivarch --yes
is_gone Guivarch || fail "the name remains"
close_shell

say "a reader does not delay a sale, but it keeps old pages, which every deletion reports"
open_shell 'BEGIN; SELECT count(*) FROM person;'
give 5CG2222AAA 'Client Deux'
exits 0 trac shop store check
refused 71 "$remains" trac shop erase --name Morvan --yes
refused 71 "$remains" trac shop erase --name Morvan --yes
refused 71 "$remains" trac shop people --remove 'Anne Kerbrat'
refused 71 "$remains" trac shop household 5CG2222AAA --forget
wait_for 30 "tracd raises an alert" has_alert
close_shell
wait_for 30 "tracd removes the name" is_gone Morvan
is_gone Kerbrat || fail "the removed name remains"
wait_for 30 "the alert ends" has_no_alert

say "trac is killed between the commit and the purge"
build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
# A running tracd would purge at once, and a clean stop would end the write-ahead log.
kill -KILL "$(pid_of shop)"
wait "$(pid_of shop)" || true
# The first flush is that of the commit.
KILL_AT=2 LD_PRELOAD=$WORK/kill_at.so \
	"$BIN/trac" --home "$WORK/shop" people --remove 'Anne Quemener' &>/dev/null || true
rows=$(private_sql shop "SELECT count(*) FROM person WHERE name = 'Anne Quemener'" || true)
files=$(grep -rla 'Anne Quemener' "$WORK/shop/bench" || true)
start shop
[[ $rows = 0 && $files ]] || fail "trac was not killed at that step: $rows rows, files: $files"
wait_for 30 "tracd removes the name" is_gone Quemener
check_places shop
check_all
