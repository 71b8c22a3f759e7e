#!/usr/bin/env bash
# Status messages are true before an admission and after the authority is restored from its keys,
# and their advice helps, in a network without a hub.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

doctor() { trac "$1" doctor --json 2>/dev/null || true; }
check() { printf '.checks[] | select(.check == "%s") | %s' "$1" "$2"; }

make_authority
echo 'four words to remember' >"$WORK/words"
trac authority backup --keys "$WORK/stick" --passphrase-file "$WORK/words" >/dev/null
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8123ABC
wait_for 30 "the authority has the event" shows authority 5CG8123ABC received

say "a node that waits for its admission is not told to ask for a join line"
trac beta init workshop --authority "$VKEY" --name beta --commune 31555 --peer "$JOIN" >/dev/null
# tracd reports unreachable peers from 20 s after its start, so its clock runs fast
late_clock || exit 0
LD_PRELOAD=$LATE LATE_X=10 start beta
began=$SECONDS
is_settled() { ((SECONDS - began > 3)) && doctor beta | grep -q admit; }
wait_for 30 "beta is refused, and its clock has advanced by 30 s" is_settled
trac beta reload >/dev/null
assert_json "$(check links '.good and (.todo | test("admit"))')" doctor beta
assert_json "$(check member '.todo | test("member request")')" doctor beta
stop beta
start beta

say "a restored authority says that it lacks its members, and how they come back"
key=$(field alpha link_key)
stop authority
stop alpha
rm -r "$WORK/authority" "$WORK/authority.fence"
says 'list of members was not restored' \
	trac authority restore --keys "$WORK/stick/keys.sealed" --passphrase-file "$WORK/words"
start authority
wait_for 30 "the alert" json_matches "$(check links '.says | test("brings it back")')" doctor authority
assert_json "$(check links '.todo | test("join LINE")')" doctor authority
says 'has lost its list of members' trac authority recover
exits 0 trac authority status
if grep -q 'next member' "$WORK/out"; then fail "status promises that a member will connect"; fi
refused 64 'link key' trac authority recover --from 1234
refused 77 'cannot use --from' trac beta recover --from "$key"

exits 0 trac authority recover --from "$key"
start alpha
wait_for 60 "the events are back" shows authority 5CG8123ABC received
wait_for 60 "the quarantine ends" json_matches '.quarantine | not' trac authority recover --json
trac beta member request -o "$WORK/request" >/dev/null
exits 0 trac authority member admit "$WORK/request"
wait_for 60 "the new member sees the device" shows beta 5CG8123ABC received
trac authority reload >/dev/null
assert_json "$(check links '.good')" doctor authority
check_all
