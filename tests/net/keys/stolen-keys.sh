#!/usr/bin/env bash
# A hub accepts no checkpoint, and no evidence of a fork, that is signed with another key than the
# author's current signing key.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
admit_hub metz
make_node workshop alpha
start alpha
receive alpha SERIAL0001
wait_for 20 "the event is published" field_is authority entries 1
cp "$WORK/alpha/keys/sign.key" "$WORK/replaced.key"
trac alpha member rotate -o "$WORK/rotation" &>/dev/null
trac authority member rotate --yes "$WORK/rotation" >/dev/null
wait_for 20 "alpha uses its new key" test ! -e "$WORK/alpha/keys/sign.key.next"
stop alpha
start_hubs lille
wait_for 20 "lille has the event" field_is lille entries 1

as_member tests/net/keys/stolen_keys.py "$(field lille link_key)@127.0.0.1:$PORT"
assert_json '.forks == []' trac lille evidence --json
check_all
