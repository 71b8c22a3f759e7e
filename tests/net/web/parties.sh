#!/usr/bin/env bash
# Pages and documents follow a corrected donor or buyer, and an erasure leaves nothing of a person.
# The walker checks the same on random stories (tests/world/walk/people.py).
# area: web
# cost: light sanitized
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/parties.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
