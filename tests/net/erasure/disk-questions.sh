#!/usr/bin/env bash
# A person states which disk came out, which went in, and how many a computer has. Every entrance
# signs the same fields for an answer, and none signs a number or a citation without one.
# area: erasure
# cost: heavy
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
PYTHONPATH+=:tests/net/web
tests/net/erasure/disk_questions.py "$BIN" "$WORK/shop" || fail "see above"
check_all
