#!/usr/bin/env bash
# An attachment crosses a slow line about once, also after an interruption.
# A failure names its cause.
# area: lab
# cost: waiting split
. "$(dirname "$0")/../begin.bash"
parts=(directions interrupted causes)
[ "${1:-}" != --list ] || { printf '%s\n' "${parts[@]}"; exit 0; }
[ $# = 0 ] || parts=("$@")
for part in "${parts[@]}"; do
	tests/lab/run.sh tests/net/lab/slow_attachment.py "$part"
done
