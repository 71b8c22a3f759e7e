#!/usr/bin/env bash
# A sale in the application waits for 2 disk flushes, and an event with a recipient for 1, at a
# workshop that has a peer.
# area: speed
# cost: light quick sanitized
. "$(dirname "$0")/../begin.bash"
need_built liar/tracd
. tests/net/privatedb/crashes.bash

prepare_crashes alpha
start authority
# This tracd holds back the late commit, for which nobody waits.
LIE=late assert_json '. == {"sale": ["private.db-wal", "journal"], "event": ["journal"]}' \
	tests/net/speed/flushes.py "$BUILD/liar" "$WORK/alpha" "$(crash_preload)"
cat "$WORK/out"
check_all
