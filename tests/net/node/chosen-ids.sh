#!/usr/bin/env bash
# Event ids numbered 1, 2, 3 are indexed like any others. There are more of them than a lookup reads
# for one key, so an index that filed them together would record the last ones twice.
# area: node
# cost: light
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

# events FIRST LAST
events() {
	seq "$1" "$2" | awk '{ printf "{\"kind\": \"stocked\", \"serial\": \"5CG8%06d\", " \
		"\"maker\": \"HP\", \"place\": \"shop\", \"id\": \"%032x\"}\n", $1, $1 }'
}

need_released
make_authority
today=$BIN BIN=${release[0.3.0]}
make_node workshop alpha --commune 31555
start alpha
assert_json '.recorded == 10' trac alpha record --json - < <(events 1 10)
stop alpha

say "the index of a released version passes the check, and is rebuilt"
BIN=$today
exits 0 trac alpha store check
start alpha
assert_json '.recorded == 16990 and .repeated == 10' trac alpha record --json - < <(events 1 17000)
assert_json '.recorded == 0 and .repeated == 101' trac alpha record --json - < <(events 16900 17000)
stop alpha

say "a released version rebuilds this index after a downgrade"
BIN=${release[0.3.0]}
start alpha
assert_json '.repeated == 3' trac alpha record --json - < <(events 1 3)
stop alpha
exits 0 trac alpha store check
