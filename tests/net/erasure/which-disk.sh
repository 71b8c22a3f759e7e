#!/usr/bin/env bash
# Every entrance of an import asks a person "which disk?", but only if a wipe can mean several.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/erasure/reports.bash

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
# A desktop's log does not show whose disk it has wiped, so it waits for a review.
for n in 1 2 3 4 5 6 7 8 9; do
	wipe_log "laptop/$n" '2026/03/04 12:00' Notebook "5CG000000$n" "WD000000$n:good"
	wipe_log "desktop/$n" '2026/03/04 12:00' Desktop "CZC000000$n" "WD100000$n:good"
done
PYTHONPATH+=:tests/net/web
tests/net/erasure/which_disk.py "$BIN" "$WORK/shop" || fail "see above"
check_all
