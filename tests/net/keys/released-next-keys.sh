#!/usr/bin/env bash
# Version 1.4.0 refuses trac member rotate in quarantine, but leaves the next keys, which block the
# node. After an upgrade, the advice of trac recover leads out.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash

open_stored next-keys 1.4.0
start alpha
says 'Connect this node to the network' trac alpha recover
refused 77 'Run trac recover' trac alpha member rotate
! has_new_keys alpha || fail "a refusal deleted keys that an earlier request may name"
start authority
wait_for 20 "the advice" prints 'write the request again with trac member rotate' trac alpha recover
rotate alpha
publishes alpha SERIAL0003
check_all
