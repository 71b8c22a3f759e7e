#!/usr/bin/env bash
# The laws of answers and doubts about a workshop's own list: see answers.py.
# area: import
# cost: light
# releases: 1.3.0 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

# laws PROGRAM PART: runs a part of answers.py on the node
laws() { python3 -B tests/net/import/answers.py "$1/trac" "$WORK/$node" "$WORK" "$2"; }

node=new
trac new init standalone --name shop --commune 31555 >/dev/null
start new
laws "$TODAY" laws

for node in 1.3.0 1.4.0; do
	BIN=${release[$node]}
	trac "$node" init standalone --name shop --commune 31555 >/dev/null
	start "$node"
	laws "$BIN" "before-$node"
	stop "$node"
	BIN=$TODAY
	start "$node"
	laws "$BIN" "after-$node"
done
