#!/usr/bin/env bash
# Importing a list again sends at most twice as many messages to tracd as the first import.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
installed strace || { say "missing: strace"; exit 0; }

make_authority
make_node workshop alpha --commune 31555
start alpha
printf 'kind=received\ndonor_type=company\n' >"$WORK/map"
printf '%s\n' 'N° de série;Marque' 5CG9X{10000..19999}';HP' >"$WORK/list.csv"

# measure TEXT: imports the list, and sets $sent to the number of messages
measure() {
	ASAN_OPTIONS+=:detect_leaks=0 says "$1" strace -fy -s0 -o "$WORK/trace" \
		-e trace=write,writev,sendto,sendmsg "$BIN/trac" --home "$WORK/alpha" import \
		--map "$WORK/map" --date 2025-03-03 --donor 21310395500018 "$WORK/list.csv" </dev/null
	sent=$(grep -c '<socket:' "$WORK/trace")
}
measure "recorded: 10,000"
first=$sent
measure "recorded before: 10,000"
say "messages: $first, then $sent"
((sent <= 2 * first)) || fail "the second import costs too much"
