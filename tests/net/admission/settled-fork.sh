#!/usr/bin/env bash
# A thief of the authority's key signs another history of the member log, which
# freezes it. After the guardians have replaced the key, the log continues at
# every node, and signatures with the old key cannot freeze it again.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

forked() { trac "$1" evidence --json | grep '/members' >/dev/null; }
well() { ! forked "$1"; }
level() { field_is "$1" members_size "$(field authority members_size)"; }
lists() { trac "$1" members --json | grep -- "$2" >/dev/null; }
told() { grep -- "$2" "$WORK/$1/tracd.log" >/dev/null; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node workshop alpha
start alpha
receive alpha SERIAL0001
make_node workshop delta
start delta
for i in 1 2; do
	"$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"
done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
wait_for 20 "lille knows the guardians" level lille
wait_for 20 "alpha knows the guardians" level alpha
wait_for 20 "delta knows the guardians" level delta
common=$(field authority members_size)
for node in lille alpha delta authority; do stop $node; done

say "a thief has a copy of the authority's home, and states something else"
cp -a "$WORK/authority" "$WORK/thief"
cp -a "$WORK/authority.fence" "$WORK/thief.fence"
next_port
THIEF=127.0.0.1:$PORT
sed -i '/^peers/d; /^hubs_to_dial/d; /^listen/d' "$WORK/thief/tracd.conf"
printf 'listen = "tcp://%s"\nhubs_to_dial = 0\n' "$THIEF" >>"$WORK/thief/tracd.conf"
start thief
trac thief recover --consent --yes >/dev/null
stolen() { trac thief member move lille 127.0.0.1:9 >/dev/null; }
wait_for 20 "the thief states" stolen
# dials NAME FROM TO: replaces one address by another with the same link key
dials() { sed -i "s/@$2/@$3/" "$WORK/$1/tracd.conf"; }
HONEST=${JOIN#*@}
dials delta "$HONEST" "$THIEF"
start delta
wait_for 40 "delta takes the thief's statement" field_is delta members_size \
	"$(field thief members_size)"
stop delta
dials delta "$THIEF" "$HONEST"
stop thief
start authority
trac authority member move lille "127.0.0.1:10" >/dev/null
start alpha
wait_for 20 "alpha follows the authority" level alpha
start thief
dials alpha "$HONEST" "$THIEF"
stop authority
trac alpha reload >/dev/null
wait_for 40 "alpha has evidence" forked alpha
trac alpha evidence "$NETWORK/members" -o "$WORK/evidence" >/dev/null
trac alpha show SERIAL0001 --proof "$WORK/bundle" >/dev/null
verify() { "$BIN/trac" verify "$WORK/evidence" --bundle "$WORK/bundle" --authority "$VKEY"; }
verify | grep 'FORKED' >/dev/null || fail "the evidence does not prove"
stop thief
start authority
dials alpha "$THIEF" "$HONEST"
trac alpha reload >/dev/null
wait_for 40 "the authority has it" forked authority

say "a node that learns of the fork first applies neither version"
start lille
wait_for 40 "lille has it" forked lille
receive alpha SERIAL0002
wait_for 40 "lille has a later event" shows lille SERIAL0002
field_is lille members_size "$common" || fail "lille has applied a disputed entry"
stop lille

say "the guardians replace the key"
trac authority member succession -o "$WORK/succession" >/dev/null
for i in 1 2; do
	"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null
done
trac authority member succeed "$WORK/succession" >/dev/null
wait_for 20 "the authority's own log of it is well" well authority
wait_for 40 "alpha follows" level alpha
wait_for 20 "alpha is well" well alpha
rm "$WORK/bundle"
trac alpha show SERIAL0001 --proof "$WORK/bundle" >/dev/null
if verify >/dev/null 2>"$WORK/err"; then fail "the old evidence still accuses"; fi
grep 'evidence is out of date' "$WORK/err" >/dev/null || fail "verify says: $(cat "$WORK/err")"
told alpha 'the fork of the member log is resolved' || fail "alpha's operator is not told"
make_node workshop beta
wait_for 20 "who is admitted is known" lists alpha '"beta"'
# a node that was offline meanwhile
start lille
wait_for 40 "lille follows" level lille
wait_for 20 "lille is well" well lille

say "who holds the statement of the thief is told, and begins anew"
start delta
stuck() { trac delta status --json | grep 'new key does not confirm' >/dev/null; }
wait_for 40 "delta is told" stuck
stop delta
mv "$WORK/delta" "$WORK/old"
rm -r "$WORK/delta.fence"
trac delta restore workshop --keys "$WORK/old/keys" --authority "$VKEY" --name delta \
	--peer "$JOIN" >/dev/null
rm -r "$WORK/old"
start delta
wait_for 40 "delta follows" level delta
stop delta

say "the old key signs on"
stop authority
# The old connection key is refused. With the new one, the thief's checkpoints still arrive.
cp "$WORK"/{authority,thief}/keys/link.key
start thief
dials alpha "$HONEST" "$THIEF"
trac alpha reload >/dev/null
met() { grep '127.0.0.1' <(trac thief peers --json) >/dev/null || [ "$(field thief links)" -gt 0 ]; }
wait_for 40 "the thief meets alpha" met
for i in 11 12 13; do trac thief member move lille "127.0.0.1:$i" >/dev/null 2>&1 || true; done
stop thief
start authority
dials alpha "$THIEF" "$HONEST"
trac alpha reload >/dev/null
make_node workshop gamma
wait_for 40 "the member log goes on" lists alpha '"gamma"'
wait_for 40 "the member log goes on" lists lille '"gamma"'
for node in authority alpha lille; do well $node || fail "$node is frozen again"; done
stop authority
stop alpha
start alpha
well alpha || fail "alpha is frozen after a restart"
for node in alpha lille; do stop $node; done
rm -r "$WORK/thief"
check_all
