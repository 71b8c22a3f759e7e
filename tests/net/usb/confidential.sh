#!/usr/bin/env bash
# Neither the finder of a USB drive nor a member that was revoked before it was written can read it.
# area: usb
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha
make_node workshop beta
start alpha
stop alpha
start beta
receive beta 5CG7XK1
wait_for 20 "the event is published" shows authority 5CG7XK1
stop beta
stop authority

# alpha stays disconnected: a node that knows of its revocation would not try to read the drive.
mkdir "$WORK/before" "$WORK/after"
start alpha
trac alpha sync "$WORK/before" >/dev/null
stop alpha
start authority
trac authority sync "$WORK/before" >/dev/null
trac authority member revoke alpha --reason misbehaved >/dev/null
trac authority sync "$WORK/after" >/dev/null
stop authority
start alpha

say "the drive carries an event, but not as plain text"
! shows alpha 5CG7XK1 2>/dev/null || fail "alpha has the event already"
! grep -raE 'beta|5CG7XK1' "$WORK/before" >/dev/null || fail "the drive has plain text"
assert_json '.unread == 0' trac alpha sync "$WORK/before" --json
shows alpha 5CG7XK1 || fail "the drive does not carry the event"

say "a revoked member cannot open a later file"
json_matches '.unread == 1' trac alpha sync "$WORK/after" --json || fail "alpha has read the drive"
check_all
