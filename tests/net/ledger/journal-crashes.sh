#!/usr/bin/env bash
# A kill or a power loss at each step of an acknowledgement, of the late commit and of the replay
# loses no acknowledged event or recipient, and doubles none.
# area: ledger
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
. tests/net/privatedb/crashes.bash

prepare_crashes alpha beta gamma
points() {
	LIE=late tests/net/ledger/journal_crashes.py "$HOLDING" "$WORK/$1" \
		"$(crash_preload)" "${@:2}"
}
points alpha kill
points beta power-loss
check_all

say "the test fails if the journal is not flushed"
refused 1 "is lost or doubled" points gamma power-loss store/journal
