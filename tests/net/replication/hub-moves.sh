#!/usr/bin/env bash
# If a wrong new address was stated for a hub, workshops still find it at the
# address in their settings; when it has really moved, they find it at the new
# one.
# area: replication
# cost: light
. "$(dirname "$0")/../begin.bash"

knows_members() { field_is "$1" members_size "$(field authority members_size)"; }
linked_at() { trac alpha peers --detail | grep -q "^lille .*:$1  *connected"; }

make_authority
next_port
old=$PORT
next_port
wrong=$PORT
next_port
new=$PORT
make_node hub lille --listen "127.0.0.1:$old" --address "127.0.0.1:$old"
start lille
trac alpha init workshop --authority "$VKEY" --name alpha \
	--peer "$(field lille link_key)@127.0.0.1:$old" >/dev/null
trac alpha member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
start alpha
wait_for 20 "alpha is linked" linked_at "$old"

say "a typing error: a script is warned, and nobody is cut off"
trac authority member move lille "127.0.0.1:$wrong" 2>"$WORK/err" </dev/null
grep -q "Cannot connect to tcp://127.0.0.1:$wrong" "$WORK/err" || fail "no warning: $(cat "$WORK/err")"
wait_for 20 "alpha has heard" knows_members alpha
told() { grep -q 'has moved this node to tcp://127.0.0.1:' <(trac lille status --json); }
wait_for 20 "lille is told that others look elsewhere" told
stop alpha
start alpha
wait_for 60 "alpha finds lille where it was told" linked_at "$old"
trac alpha peers --detail | grep -q "^tcp://127.0.0.1:$wrong" || fail "the new address is not tried"

say "a move: announced, then done"
trac authority member move lille "127.0.0.1:$new" --yes 2>"$WORK/err"
[ ! -s "$WORK/err" ] || fail "--yes warns: $(cat "$WORK/err")"
wait_for 20 "alpha has heard" knows_members alpha
stop lille
sed -i "s/127.0.0.1:$old/127.0.0.1:$new/" "$WORK/lille/tracd.conf"
start lille
wait_for 60 "alpha finds lille where it is" linked_at "$new"
if told; then fail "lille is where others look for it, and is still told"; fi
trac authority member move lille "127.0.0.1:$new" 2>"$WORK/err" </dev/null
[ ! -s "$WORK/err" ] || fail "an address that answers is warned of: $(cat "$WORK/err")"
check_all
