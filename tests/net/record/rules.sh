#!/usr/bin/env bash
# Each code of a warning gets the same verdict through every entrance, also in a dry run.
# area: record
# cost: heavy short
. "$(dirname "$0")/../begin.bash"
every=1
[ "${1:-}" != --short ] || every=10

make_authority
start_hubs lille
for name in alpha beta gone; do
	make_node workshop "$name" --commune 31555
	start "$name"
done
retire gone
joined alpha
trac new init workshop --authority "$VKEY" --name new --peer "$JOIN" --commune 31555 >/dev/null
start new
tests/world/rules.py "$BIN" "$WORK" "$every"
check_all
