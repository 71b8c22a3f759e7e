#!/usr/bin/env bash
# A failed wipe that has reached the inbox while tracd was stopped is recorded before a certificate,
# and no device is handed over before it is.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/import/inbox.bash
late_clock || exit 0

fails_unseen() {
	arrives "$1" laptop
	laptop_log "$1/good.txt" "$1" good
	import 0 "$1"
	is_erased "$1"
	laptop_log "spool/left/$1.txt" "$1" failed 04
	stop shop
	exits 69 env LD_PRELOAD="$LATE" LATE_S=5 \
		"$BIN/trac" --home "$WORK/shop" inbox watch --once "$WORK/spool"
	start shop
	is_erased "$1"
}

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

fails_unseen 5CG8301A11
say 5CG8301A11 >"$WORK/list"
assert_json '.erased == 0' trac shop proof --devices "$WORK/list" --out "$WORK/proof" --json
is_not_erased 5CG8301A11

fails_unseen 5CG4702B22
refused 71 "trac inbox record" leaves 5CG4702B22 2026-03-09
trac shop inbox record >/dev/null
assert_json 'any(.warnings[]; .code == "not_erased")' trac shop record given 5CG4702B22 --json
check_all
