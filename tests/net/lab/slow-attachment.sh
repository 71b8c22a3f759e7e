#!/usr/bin/env bash
# An attachment crosses a slow line about once, also after an interruption.
# A failure names its cause.
# area: lab
# cost: waiting split
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
parts=(directions interrupted causes)
[ "${1:-}" != --list ] || { printf '%s\n' "${parts[@]}"; exit 0; }
[ $# = 0 ] || parts=("$@")
for part in "${parts[@]}"; do
	tests/lab/run.sh tests/net/lab/slow_attachment.py "$part"
done
