#!/usr/bin/env bash
# Each type of request is answered or refused, commits the journal, and waits as permissions.tsv
# states, for trac and for other members. To compare a released version with the table, set BUILD to
# the directory above its programs.
# area: server
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/server/brakes.bash

step() { as_member tests/net/server/permissions.py "$@"; }

make_authority
make_node workshop beta
start_hubs nantes
admit_hub lille
hub_port=$PORT
make_node workshop alpha --commune 31555
start_with_brakes lille
start_with_brakes alpha
receive_laptop alpha
wait_for 60 "lille has the event" shows lille 5CG8123ABC
wait_for 60 "alpha stores only its own scope" field_is alpha scope own
for node in lille alpha; do await_hub $node; done
for node in authority nantes; do stop $node; done
wait_for 60 "alpha asks only lille" json_matches '.hubs == ["lille"]' \
	trac alpha show 5CG8123ABC --json

say "a workshop and a hub ask a hub"
step members "$(field lille link_key)@127.0.0.1:$hub_port"

say "trac asks a workshop whose hub is silent"
step waits
await_exit alpha

say "trac asks a hub"
wait_for 60 "lille is alone" field_is lille links 0
step local hub lille
await_exit lille

say "trac asks a workshop that reaches no hub"
start_with_brakes alpha
step local workshop alpha
await_exit alpha

step compare
check_all
