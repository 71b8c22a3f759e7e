#!/usr/bin/env bash
# The history of actions finds donors and recipients by name, and follows undo and restore.
# area: privatedb
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

make_authority
make_node workshop alpha --commune 31555
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/privatedb/history.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
