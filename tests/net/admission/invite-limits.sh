#!/usr/bin/env bash
# The key of an unused invitation allows one short request, and gives access to no log.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash

make_authority
receive authority 5CG8123ABC
line=$(invite authority alpha)
client() { tests/net/admission/invited.py "$BIN/tracd-net" "$@"; }

say "one message is answered; a second or a long one closes the connection"
says "reply closed" client "$line" 0 0
says "closed" client "$line" 4097
[ "$(<"$WORK/out")" = closed ] || fail "a long message was answered"

say "a node that connects with that key gets nothing"
trac spy init workshop --authority "$VKEY" --name alpha --peer "$JOIN" >/dev/null
client "$line" key >"$WORK/spy/keys/link.key"
start spy
wait_for 30 "the spy has had its answer" grep -q "sends invalid messages" "$WORK/spy/tracd.log"
field_is spy members_size 0 || fail "the member log was served"
field_is authority links 0 || fail "the authority counts a link"
if shows spy 5CG8123ABC 2>/dev/null; then fail "a device was looked up"; fi
stop spy

say "a request for another name is refused"
trac thief init workshop --authority "$VKEY" --name thief >/dev/null
trac thief member request -o "$WORK/request" >/dev/null
says "does not match this node" client "$line" join "$WORK/request"

say "the oldest of 33 connections is closed"
lines=()
for i in {1..32}; do lines+=("$(trac authority invite "w$i")"); done
says "reply closed" client "$line" 0 "${lines[@]}"

state_is authority alpha open || fail "the invitation was used"
assert_json .admitted trac alpha join "$line" --yes --json
if grep -rq "$line" "$WORK/authority"; then fail "the authority has stored the secret"; fi
check_all
