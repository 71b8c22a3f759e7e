#!/usr/bin/env bash
# Pages and documents follow a corrected donor or buyer, and an erasure leaves nothing of a person.
# The walker checks the same on random stories (tests/world/walk/people.py).
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/parties.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
