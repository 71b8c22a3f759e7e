#!/usr/bin/env bash
# After a crash, the sqlite3 shell recovers a WAL or a journal without damaging the database.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received
installed strace || { say "missing: strace"; exit 0; }

gift=(record -q made_available maker=HP mode=donation recipient_type=final_user public=low_income
	department=31)
db=$WORK/shop/bench/private.db

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
trac shop "${gift[@]}" serial=5CG1111AAA person="Client Un"
trac shop "${gift[@]}" serial=5CG2222AAA person="Client Deux"
commit shop
kill -KILL "$(pid_of shop)"
wait "$(pid_of shop)" 2>/dev/null || true
[ -s "$db-wal" ] || fail "the crash has left no WAL"
says 2 sqlite3 "$db" 'SELECT count(*) FROM recipients'
[ ! -e "$db-wal" ] || fail "the shell has not applied the WAL"
check_all

# Without tracd there is a journal. trac is killed just before it deletes that file, which is its
# second unlink of that name.
exits 0 trac shop people --add 'Anne Guivarch'
exits 137 strace -o /dev/null -P "$db-journal" -e trace=unlink,unlinkat \
	-e inject=unlink,unlinkat:signal=KILL:when=2 \
	"$BIN/trac" --home "$WORK/shop" people --add 'Yann Morvan'
[ -s "$db-journal" ] || fail "the crash has left no journal"
says 1 sqlite3 "$db" 'SELECT count(*) FROM person'
check_all
start shop
says 'Client Deux' trac shop household 5CG2222AAA
