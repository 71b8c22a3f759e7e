#!/usr/bin/env bash
# The authority is restored from a copy older than its first admission, without
# its fence. It makes no statements until a hub returns the member log or, if
# nobody was ever admitted, until its operator says so.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

warned() { trac "$1" status | grep -F -- "$2" >/dev/null; }
level() { field_is "$1" members_size "$(field lille members_size)"; }
well() { ! trac "$1" evidence --json | grep '"small"' >/dev/null; }
waits() { # WHAT: it states nothing, and says what it waits for
	field_is authority quarantine true || fail "$1: it is sure of itself"
	warned authority 'alone in its member list' || fail "$1: it does not say what it waits for"
	if trac authority member admit "$WORK/request" >/dev/null 2>"$WORK/err"; then
		fail "$1: it admits"
	fi
	grep quarantine "$WORK/err" >/dev/null || fail "$1: admit says: $(cat "$WORK/err")"
}

make_authority
stop authority
cp -a "$WORK/authority/store" "$WORK/founded"
trac beta init workshop --authority "$VKEY" --name beta --peer "$JOIN" --commune 59350 >/dev/null
trac beta member request -o "$WORK/request" >/dev/null

say "nobody was admitted, and the folder was moved: the operator says so"
rm -r "$WORK/authority.fence"
start authority
waits "moved"
LANGUAGE=fr warned authority 'seul dans son annuaire' || fail "the alert has no French"
trac authority recover --consent --yes >/dev/null
field_is authority quarantine false || fail "the operator is not believed"
if warned authority 'Nothing is published' || warned authority 'alone in its'; then fail "it is told for ever"; fi
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
LILLE=127.0.0.1:$PORT
start lille
make_node workshop alpha --peer "$(field lille link_key)@$LILLE"
start alpha
wait_for 20 "lille knows alpha" level authority
size=$(field lille members_size)
for node in authority lille alpha; do stop "$node"; done

say "a copy of before, without its fence: a hub gives the member log back"
rm -r "$WORK/authority/store" "$WORK/authority.fence"
cp -a "$WORK/founded" "$WORK/authority/store"
start authority
waits "a copy"
start lille
wait_for 30 "the member log is back" level authority
! warned authority 'is alone in' || fail "it calls itself alone, although it knows its members"
say "the report of a hub that is connected counts when the settings begin to list it"
wait_for 20 "no hello message is left to come" prints "$LILLE  *connected" trac authority peers --detail
sed -i '/^peers/d' "$WORK/authority/tracd.conf"
printf 'peers = {"%s@%s"}\n' "$(field lille link_key)" "$LILLE" >>"$WORK/authority/tracd.conf"
trac authority reload >/dev/null
wait_for 30 "it goes on" field_is authority quarantine false
field_is authority members_size "$size" || fail "the member log is another"
if warned authority 'Nothing is published' || warned authority 'alone in its'; then fail "it is told for ever"; fi
refused 77 'It awaits: alpha' trac authority member admit "$WORK/request"
start alpha
wait_for 20 "alpha confirms the member log" trac authority member admit "$WORK/request"
wait_for 20 "lille knows beta" field_is lille members_size $((size + 1))
start beta
wait_for 20 "alpha knows beta" level alpha
for node in authority lille alpha beta; do
	well "$node" || fail "$node has evidence of a fork"
done
for node in authority lille alpha beta; do stop "$node"; done
check_all
