#!/usr/bin/env bash
# A succession replaces the authority's connection key. In a network without hubs, workshops that
# were off meanwhile connect again, without a command.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/theft.bash

make_authority
name_guardian
make_node workshop lac
make_node workshop pont
start lac
start pont
publishes lac authority 5CG8000001
back_up lac
each stop lac pont

say "a workshop misses one succession"
prepare_succession
complete_succession
[ "$(trac authority join)" != "$JOIN" ] || fail "the connection key has not changed"
start pont
joined pont
publishes pont authority 5CG8000002

say "an invitation works with the new key"
exits 0 trac authority invite rive --commune 31555 --json
exits 0 trac rive join "$(jq -r .invitation "$WORK/out")" --title Rive

say "a backup from before two successions is restored"
name_guardian
prepare_succession
back_up authority
complete_succession
joined pont
publishes pont authority 5CG8000003
restore lac
joined lac
publishes lac authority 5CG8000004
assert_json '[.dials[] | select(.linked | not)] == []' trac lac peers --json

say "the authority is restored from a backup in which its present key was still the next one"
stop authority
restore authority
wait_for 60 "the authority uses its present keys" test ! -e "$WORK/authority/keys/sign.key.next"
publishes lac authority 5CG8000005
publishes pont authority 5CG8000006
check_all
