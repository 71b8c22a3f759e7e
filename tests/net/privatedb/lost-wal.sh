#!/usr/bin/env bash
# An idle tracd empties the WAL. If a crash loses recipients with the WAL, tracd and the check
# say so.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/wal.bash
confirming never_received

crash() { { kill -KILL "$(pid_of shop)" && wait "$(pid_of shop)"; } 2>/dev/null || true; }
is_empty() { [ "$(stat -c %s "$db-wal")" -le 8272 ]; }
reports() { prints "recipients of $1 hand-overs" trac shop status; }
# lose FIRST COMMAND...: records two hand-overs, and damages the WAL after a crash. An open reader
# keeps them in the WAL, however long the test takes.
lose() {
	open_shell 'BEGIN; SELECT count(*) FROM facts;'
	give "$1A" 'Odile Petit'
	give "$1B" 'Odile Petit'
	trac shop backup -q "$WORK/saved"
	crash
	{ kill -KILL "$shell" && wait "$shell"; } 2>/dev/null || true
	"${@:2}"
}

start_shop
say "an idle WAL holds nothing that damage could lose"
wait_for 60 "the WAL is empty" is_empty
crash
rm "$db-wal"
start shop
says 'Client Un' trac shop household 5CG1111AAA
! reports '[0-9]*' || fail "a false alert"

say "a damaged WAL is reported until the administrator has read the alert"
lose 5CG2222AA zero_bytes "$db-wal" 8272 24
exits 2 trac shop store check
grep -q 'recipients of 2 hand-overs' "$WORK/out" || fail "$(cat "$WORK/out")"
start shop
reports 2 || fail "$(trac shop status)"
stop shop
start shop
reports 2 || fail "a restart hides the loss"

say "the advised restore brings them back"
stop shop
exits 0 trac shop restore --private "$WORK/saved"
start shop
says 'Odile Petit' trac shop household 5CG2222AAB
! reports '[0-9]*' || fail "the alert stays"

say "a deleted WAL is reported too, and a reload ends the alert"
lose 5CG3333AA rm "$db-wal"
start shop
reports 2 || fail "$(trac shop status)"
trac shop reload >/dev/null
crash
start shop
! reports '[0-9]*' || fail "the alert returns"
check_all
