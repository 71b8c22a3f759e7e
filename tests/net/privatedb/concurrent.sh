#!/usr/bin/env bash
# Concurrent pages, commands and imports lose nothing. Usage: concurrent.sh [COUNT]
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/privatedb/writers.py "$BIN" "$WORK/alpha" "${1:-3}" ||
	fail "see above"
check_all
