#!/usr/bin/env bash
# The laws of answers and doubts about a workshop's own list: see answers.py.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

# laws NODE PART: runs a part of answers.py
laws() { python3 -B tests/net/import/answers.py "$BIN/trac" "$WORK/$1" "$WORK" "$2"; }

trac new init standalone --name shop --commune 31555 >/dev/null
start new
laws new laws

for version in $(stored_versions answers); do
	open_stored answers "$version"
	start shop
	laws shop "after-$version"
done
