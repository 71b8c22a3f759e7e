#!/usr/bin/env bash
# Whichever request to tracd is lost, success means stored, and a retry stores each event once.
# usage: outage-writes.sh [OPERATION...]    those operations, or all
#        outage-writes.sh --list            prints their names
# area: cli
# cost: heavy split
. "$(dirname "$0")/../begin.bash"
if [ "${1:-}" = --list ]; then
	export PYTHONPATH=tests/lib:tests/net/api:tests/net/privatedb
	exec /usr/bin/python3 -B tests/net/cli/writes.py "$1"
fi
. tests/net/api_lib.sh
. tests/net/erasure/reports.bash
confirming never_received

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
start_api shop
wipe_log wipe.log '2026/03/02 12:00' Notebook SERIAL ASERIAL:good BSERIAL:failed
PYTHONPATH+=:tests/net/privatedb
api_python shop tests/net/cli/writes.py "$BIN" "$WORK/shop" "$@" || fail "see above"
check_all
