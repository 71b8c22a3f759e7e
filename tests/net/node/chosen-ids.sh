#!/usr/bin/env bash
# Event ids numbered 1, 2, 3 are indexed like any others. There are more of them than a lookup reads
# for one key, so an index that filed them together would record the last ones twice.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

# events FIRST LAST
events() {
	seq "$1" "$2" | awk '{ printf "{\"kind\": \"stocked\", \"serial\": \"5CG8%06d\", " \
		"\"maker\": \"HP\", \"place\": \"shop\", \"id\": \"%032x\"}\n", $1, $1 }'
}

open_stored chosen-ids 0.3.0
start authority

say "the index of a released version passes the check, and is rebuilt"
exits 0 trac alpha store check
start alpha
assert_json '.recorded == 16990 and .repeated == 10' trac alpha record --json - < <(events 1 17000)
assert_json '.recorded == 0 and .repeated == 101' trac alpha record --json - < <(events 16900 17000)
stop alpha
exits 0 trac alpha store check
