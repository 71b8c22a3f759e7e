# shellcheck shell=bash
# A restored workshop in quarantine. A refused trac member rotate has left its next keys behind.
# releases: 1.4.0
. tests/net/keys/keys.bash

make_authority
make_node workshop alpha
start alpha
publishes alpha SERIAL0001
back_up alpha
stop alpha
stop authority
restore alpha
start alpha
refused 77 'Run trac recover first' trac alpha member rotate
! has_new_keys alpha || fail "there are no next keys"
