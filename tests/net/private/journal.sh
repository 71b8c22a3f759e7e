#!/usr/bin/env bash
# After a crash, the sqlite3 shell rolls the journal back without damaging the database.
# rooms: store/private/vfs
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
installed strace || { say "missing: strace"; exit 0; }

gift=(record -q made_available maker=HP mode=donation recipient_type=final_user public=low_income
	department=31)
journal=$WORK/shop/bench/private.db-journal

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
trac shop "${gift[@]}" serial=5CG1111AAA person="Client Un"
# tracd is killed just before it deletes the journal of the next gift. The first unlink precedes it.
strace -p "$(pid_of shop)" -o /dev/null -P "$journal" -e trace=unlink,unlinkat \
	-e inject=unlink,unlinkat:signal=KILL:when=2 2>"$WORK/strace" &
PIDS+=($!)
wait_for 10 "strace has started" test -s "$WORK/strace"
grep -q attached "$WORK/strace" || { say "not possible: this user may not trace tracd"; exit 0; }
"$BIN/trac" --home "$WORK/shop" "${gift[@]}" serial=5CG2222AAA person="Client Deux" 2>/dev/null &
PIDS+=($!)
wait "$(pid_of shop)" 2>/dev/null || true
kill "${PIDS[-1]}" 2>/dev/null || true
[ -s "$journal" ] || fail "the crash has left no journal"

says 1 sqlite3 "$WORK/shop/bench/private.db" 'SELECT count(*) FROM recipients'
check_all
start shop
says 'Client Un' trac shop household 5CG1111AAA
