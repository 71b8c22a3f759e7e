#!/usr/bin/env bash
# An erasure calls no member too old, not even one that is switched off and has recorded nothing.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop lac --commune 31555
make_node workshop idle --commune 59350
start lac
receive lac Quelennec
receive lac Guivarch
wait_for 30 "the authority has the events" field_is authority entries 2
assert_json '.old == []' trac lac privacy erase --name Quelennec --yes --json
exits 0 trac lac privacy erase --name Guivarch --yes
! grep -E 'idle|version' "$WORK"/{out,err} || fail "a member is called too old"
check_all
