#!/usr/bin/env bash
# A list is corrected, and its rows are used again: see edits.py for the laws.
# usage: edits.sh [SEED [LAYOUT...]]    a seed alone runs all layouts
# area: import
# cost: heavy
. "$(dirname "$0")/../begin.bash"

for node in shop fresh; do
	trac $node init standalone --name shop --commune 31555 >/dev/null
	start $node
done
[ $# -gt 0 ] || set -- 1 ticked-wipes date-of-each-status returned-loans
python3 -B tests/net/import/edits.py "$BIN/trac" "$WORK/shop" "$WORK" "$@"
