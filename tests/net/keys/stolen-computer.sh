#!/usr/bin/env bash
# A restored workshop replaces its keys while its stolen computer is connected, publishes, and asks
# for new keys itself. After one replacement, the old keys read and add nothing.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
publishes alpha SERIAL0001
back_up alpha
steal alpha
start thief
publishes thief STOLEN0001
restore alpha
start alpha
receive alpha SERIAL0002

say "the restored node stays in quarantine, and advises new keys"
wait_for 20 "the advice" prints 'stolen, replace the keys with trac member rotate' \
	trac alpha recover
exits 0 trac alpha member rotate -o "$WORK/rotation"
field_is alpha quarantine true || fail "two nodes may sign"

say "the thief outdates the request, and writes another"
publishes thief STOLEN0002
refused 77 'add --stolen' trac authority member rotate --yes "$WORK/rotation"
exits 0 trac thief member rotate -o "$WORK/forged"
says 'since the request: 1.' trac authority member rotate --yes "$WORK/rotation" --stolen
refused 2 "its present key" trac authority member rotate --yes "$WORK/forged" --stolen
wait_for 20 "alpha publishes what waited" shows authority SERIAL0002
assert_json '.forks == []' trac authority evidence --json

say "the old keys get the list of members, and nothing else"
joined thief
stop thief
rm "$WORK"/thief/keys/*.next "$WORK/thief/tracd.log"
start thief
receive thief STOLEN0003
wait_for 20 "the thief connects" grep -q 'connected to authority' "$WORK/thief/tracd.log"
wait_for 20 "the thief is refused" field_is thief links 0
publishes alpha SERIAL0003
! shows thief SERIAL0002 2>/dev/null || fail "the old keys read new events"
field_is authority entries 5 || fail "the old keys added an event"
refused 77 'not the current keys' trac thief member rotate
assert_json '.alerts | all(test("twice|new keys|replaced") | not)' trac alpha status --json

say "the workshop undoes what the thief published"
exits 0 trac alpha undo alpha/1
check_all
