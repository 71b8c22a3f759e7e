#!/usr/bin/env bash
# After an upgrade, a workshop goes back to 2.0.0 as doc/UPGRADING.md says, with the backup that it
# made before. The network returns the events that it has recorded since.
# area: upgrade
# cost: waiting
. "$(dirname "$0")/../begin.bash"

need_released
echo 'a long passphrase' >"$WORK/pass"
BIN=$RELEASED
make_authority
make_node workshop lac --commune 31555
start lac
receive lac 5CG8BEFORE
trac lac backup --keys --passphrase-file "$WORK/pass" "$WORK/backup" >/dev/null
stop lac
stop authority

BIN=$TODAY
start authority
start lac
receive lac 5CG8AFTER1
wait_for 30 "the authority has both events" field_is authority entries 2
stop lac

BIN=$RELEASED
mv "$WORK/lac" "$WORK/upgraded"
exits 0 trac lac restore --keys "$WORK/backup" --passphrase-file "$WORK/pass"
start lac
wait_for 60 "the later event is back" shows lac 5CG8AFTER1
shows lac 5CG8BEFORE || fail "the event in the backup is lost"
receive lac 5CG8AGAIN1
BIN=$TODAY
wait_for 60 "the workshop publishes again" field_is authority entries 3
assert_json '.forks == []' trac authority evidence --json
