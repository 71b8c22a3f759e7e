#!/usr/bin/env bash
# A sale in the application waits for 2 disk flushes, and an event with a recipient for 1, at a
# workshop that has a peer.
# area: speed
# cost: light quick sanitized
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_built liar/tracd
# shellcheck source=tests/net/privatedb/crashes.bash
. tests/net/privatedb/crashes.bash

prepare_crashes alpha
start authority
# This tracd holds back the late commit, for which nobody waits.
LIE=late assert_json '. == {"sale": ["private.db-wal", "journal"], "event": ["journal"]}' \
	tests/net/speed/flushes.py "$BUILD/liar" "$WORK/alpha" "$(crash_preload)"
cat "$WORK/out"
check_all
