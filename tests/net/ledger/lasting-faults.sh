#!/usr/bin/env bash
# However long a disk is full, read-only or failing, or the private database is locked, no
# acknowledged event is lost, a refused one changes nothing, and a backup works.
# usage: lasting-faults.sh [FIRST-SEED:END]
# area: ledger
# cost: waiting
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/ledger/journal.bash
confirming never_received

build_obstacles
# The authority is stopped, so that no peer can bring back a lost event.
make_authority
make_node workshop member --commune 31555
start member
stop member
stop authority
trac standalone init standalone --name standalone --commune 31555 >/dev/null
tests/net/ledger/lasting_faults.py "$BIN" "$HOLDING" "$PRELOAD" "$WORK" "${1:-0:6}"
