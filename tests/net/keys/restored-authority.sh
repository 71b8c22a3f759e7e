#!/usr/bin/env bash
# The authority is restored from before a replacement of keys that only that workshop knows. It gets
# the longer list of members from the workshop, with or without trac recover --from.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash

make_authority
make_node workshop alpha
start alpha
back_up authority
rotate alpha
publishes alpha SERIAL0001
for way in alone from; do
	stop alpha
	stop authority
	restore authority
	start authority
	assert_json '.unconfirmed == ["alpha"]' trac authority recover --json
	[ $way = alone ] || exits 0 trac authority recover --from "$key"
	start alpha
	key=$(field alpha link_key)
	wait_for 20 "the authority has the new keys" field_is authority members_size 3
	wait_for 20 "alpha has confirmed" json_matches '.unconfirmed == []' trac authority recover --json
	publishes alpha "SERIAL$way"
done
wait_for 20 "the quarantine ends" field_is authority quarantine false
make_node workshop beta
joined alpha
check_all
