#!/usr/bin/env bash
# A sale in the application waits for at most 6 disk flushes, and an event with a recipient for 3.
# area: speed
# cost: light sanitized
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/privatedb/crashes.bash
. tests/net/privatedb/crashes.bash

prepare_crashes alpha
assert_json '(.sale | length <= 6) and (.event | length <= 3)
	and all(.[]; index("private.db-wal") and index("data.mdb"))' \
	tests/net/speed/flushes.py "$BIN" "$WORK/alpha" "$(crash_preload)"
cat "$WORK/out"
check_all
