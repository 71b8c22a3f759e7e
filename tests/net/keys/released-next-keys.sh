#!/usr/bin/env bash
# Version 1.4.0 refuses trac member rotate in quarantine, but leaves the next keys, which block the
# node. After an upgrade, the advice of trac recover leads out. A workshop of that version replaces
# its keys at an upgraded authority.
# area: keys
# cost: light
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/keys/keys.bash
. tests/net/keys/keys.bash

need_released
old=${release[1.4.0]}
make_authority
make_node workshop alpha
BIN=$old start alpha
BIN=$old receive alpha SERIAL0001

say "a released workshop learns of the approval with its previous link key"
wait_for 20 "the event arrives" shows authority SERIAL0001
BIN=$old exits 0 trac alpha member rotate -o "$WORK/rotation"
stop alpha
exits 0 trac authority member rotate "$WORK/rotation"
BIN=$old start alpha
BIN=$old receive alpha SERIAL0002
wait_for 20 "alpha publishes with its new keys" shows authority SERIAL0002

say "the refusal of 1.4.0"
BIN=$old back_up alpha
stop alpha
stop authority
BIN=$old restore alpha
BIN=$old start alpha
BIN=$old refused 77 'Run trac recover first' trac alpha member rotate
! has_new_keys alpha || fail "1.4.0 has left no next keys"
stop alpha

say "the way out"
start alpha
says 'Connect this node to the network' trac alpha recover
refused 77 'Run trac recover' trac alpha member rotate
! has_new_keys alpha || fail "a refusal deleted keys that an earlier request may name"
start authority
wait_for 20 "the advice" prints 'write the request again with trac member rotate' trac alpha recover
rotate alpha
publishes alpha SERIAL0003
check_all
