#!/usr/bin/env bash
# A copy of keys/ from before a rotation is put back: nobody would accept its
# signatures. The node signs nothing, tells the operator and continues to record;
# with the right keys it publishes everything.
# area: keys
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

warned() { trac "$1" status --json | grep -- "$2" >/dev/null; }
linked() { [ "$(field "$1" links)" -gt 0 ]; }
# rotate SERIAL SIZE: changes the keys and publishes an event with the new ones
rotate() {
	trac alpha member rotate -o "$WORK/rotation" >/dev/null
	trac authority member rotate --yes "$WORK/rotation" >/dev/null
	receive alpha "$1"
	wait_for 20 "published with the new key" field_is authority entries "$2"
	rm "$WORK/rotation"
}
# keys FOLDER: gives alpha these keys
keys() { cp "$1"/* "$WORK/alpha/keys/"; }

make_authority
make_node workshop alpha
start alpha
receive alpha SERIAL0001
wait_for 20 "published" field_is authority entries 1
cp -a "$WORK/alpha/keys" "$WORK/first"
mkdir "$WORK/early" "$WORK/late"
trac alpha backup "$WORK/early" >/dev/null
rotate SERIAL0002 2
stop alpha
cp -a "$WORK/alpha/keys" "$WORK/second"

say "the signing key is the old one"
cp "$WORK/first/sign.key" "$WORK/alpha/keys/"
start alpha
warned alpha 'sign.key is an old key' || fail "the operator is not told at the start"
receive alpha SERIAL0003
wait_for 20 "alpha is linked" linked alpha
wait_for 20 "it is recorded" field_is alpha own_size 3
field_is alpha published_size 2 || fail "it signed with the old key"
trac alpha recover | grep "does not accept its keys yet" >/dev/null || fail "recover says it is well"
stop alpha
keys "$WORK/second"
start alpha
wait_for 20 "the right key publishes it" field_is authority entries 3
warned alpha 'sign.key' && fail "the alert stays"

say "both are from before two rotations: it cannot even link"
rotate SERIAL0004 4
stop alpha
cp -a "$WORK/alpha/keys" "$WORK/third"
keys "$WORK/first"
start alpha
warned alpha 'link.key does not match' || fail "the operator is not told of the link key"
receive alpha SERIAL0005
field_is alpha published_size 4 || fail "it signed with the old key"
stop alpha
keys "$WORK/third"
start alpha
wait_for 20 "the right keys publish it" field_is authority entries 5
trac alpha backup "$WORK/late" >/dev/null
stop alpha
mv "$WORK/alpha" "$WORK/gone"

say "restore"
refused 77 'were replaced before this backup' trac alpha restore --from "$WORK/late" --keys "$WORK/second"
[ ! -e "$WORK/alpha" ] || fail "a refused restore leaves something behind"
trac alpha restore --from "$WORK/early" --keys "$WORK/third" >"$WORK/out" ||
	fail "the newest keys do not go with an older backup: $(cat "$WORK/out")"
grep "does not list this node's signing key" "$WORK/out" >/dev/null || fail "restore does not say so"
start alpha
receive alpha SERIAL0006
wait_for 40 "all is back, and goes on" field_is authority entries 6
warned alpha 'sign.key' && fail "the alert stays"
stop alpha
rm -r "$WORK/alpha" "$WORK/alpha.fence"

say "restored from an old key alone, it learns from its peers that it was replaced"
trac alpha restore workshop --keys "$WORK/second" --authority "$VKEY" --name alpha \
	--peer "$JOIN" >/dev/null 2>"$WORK/err" || fail "$(cat "$WORK/err")"
start alpha
wait_for 40 "the operator is told" warned alpha 'sign.key is an old key'
receive alpha SERIAL0007
field_is alpha published_size 0 || fail "the old keys read its log"
field_is authority entries 6 || fail "it signed with the old key"
check_all
