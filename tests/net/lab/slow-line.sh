#!/usr/bin/env bash
# A backlog crosses a slow line about once, and a slow line is not taken for a dead one. Lost large
# packets are told apart from an outage. The daemon tries each address of a name.
# area: lab
# cost: waiting split
. "$(dirname "$0")/../begin.bash"
parts=(upload long-message outages mtu-down mtu-up mtu-both dual-stack)
[ "${1:-}" != --list ] || { printf '%s\n' "${parts[@]}"; exit 0; }
[ $# = 0 ] || parts=("$@")
for part in "${parts[@]}"; do
	tests/lab/run.sh tests/net/lab/slow_line.py "$part"
done
