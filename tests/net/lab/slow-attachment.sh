#!/usr/bin/env bash
# An attachment crosses a slow line about once, also after an interruption and with nodes of 1.2.0.
# A failure names its cause.
# area: lab
# cost: waiting split
# releases: 1.2.0 for released
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
parts=(directions interrupted causes released)
[ "${1:-}" != --list ] || { printf '%s\n' "${parts[@]}"; exit 0; }
[ $# = 0 ] || parts=("$@")
for part in "${parts[@]}"; do
	tests/lab/run.sh tests/net/lab/slow_attachment.py "$part"
done
