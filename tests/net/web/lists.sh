#!/usr/bin/env bash
# Lists of devices are sorted, filtered and paged; search covers notes and reservations.
# area: web
# cost: light quick
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/lists.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
