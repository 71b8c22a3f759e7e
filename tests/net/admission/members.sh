#!/usr/bin/env bash
# Changes of members: a workshop changes its keys while it records, a hub moves,
# another hub is retired, a hub admits a workshop of its region, and guardians
# replace the authority's key.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

key_of() {
	trac "$1" members --json | tr -d ' \n' |
		sed "s/.*\"name\":\"$2\"[^}]*\"sign_key\":\"\([0-9a-f]*\)\".*/\1/"
}
proved() { grep -q '"proved"' <(trac "$1" show "$2" --json); }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
LILLE=127.0.0.1:$PORT
LILLE_PEER="$(field lille link_key)@$LILLE"
next_port
make_node hub metz --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start metz
METZ_PEER="$(field metz link_key)@127.0.0.1:$PORT"
make_node workshop alpha --peer "$LILLE_PEER"
start alpha
receive alpha SERIAL0001
wait_for 20 "lille holds one" field_is lille entries 1

# --- rotation while recording ---
before=$(key_of lille alpha)
trac alpha member rotate -o "$WORK/rotation" >/dev/null 2>"$WORK/advice"
key=$(sed -n 's/^sign-key //p' "$WORK/rotation")
[ "$key" ] || fail "the request names no key"
grep -F "$key" "$WORK/advice" >/dev/null || fail "the member is not shown its key"
grep 'Make a backup now' "$WORK/advice" >/dev/null || fail "the member is not told of its copies"
receive alpha SERIAL0002
[ "$(field lille entries)" = 1 ] || fail "published while the next keys wait"
sed 's/^from 1$/from 0/' "$WORK/rotation" >"$WORK/forged"
refused 2 signature trac authority member rotate --yes "$WORK/forged"
refused 77 "only the authority" trac lille member rotate --yes "$WORK/rotation"
trac authority member rotate --yes "$WORK/rotation" | grep -F "$key" >/dev/null ||
	fail "the authority is not shown the key"
wait_for 20 "alpha publishes with its new key" field_is lille entries 2
[ "$(key_of lille alpha)" != "$before" ] || fail "lille has the old key of alpha"
[ ! -e "$WORK/alpha/keys/sign.key.next" ] || fail "alpha has not taken its new key"
receive alpha SERIAL0003
wait_for 20 "alpha goes on" field_is lille entries 3
for serial in SERIAL0001 SERIAL0002 SERIAL0003; do
	wait_for 20 "$serial is proved" proved metz $serial
done
refused 65 "already approved" trac authority member rotate --yes "$WORK/rotation"
stop alpha
start alpha
receive alpha SERIAL0004
wait_for 20 "alpha goes on after a restart" field_is lille entries 4

# --- a hub moves ---
stop lille
next_port
sed -i "s/$LILLE/127.0.0.1:$PORT/" "$WORK/lille/tracd.conf"
start lille
trac authority member move lille "127.0.0.1:$PORT" >/dev/null
grep -q "127.0.0.1:$PORT" <(trac authority member list --json) || fail "the address is not listed"
receive alpha SERIAL0005
wait_for 30 "lille is dialled where it is now" field_is lille entries 5
dialled() { grep -q "127.0.0.1:$PORT" <(trac alpha peers --json); }
wait_for 20 "alpha dials the new address" dialled

# --- a hub admits workshops of a delegated region ---
trac beta init workshop --authority "$VKEY" --name beta --peer "$JOIN" --commune 57463 >/dev/null
trac beta member request -o "$WORK/beta.request" >/dev/null
trac gamma init workshop --authority "$VKEY" --name gamma --peer "$JOIN" --commune 75056 >/dev/null
trac gamma member request -o "$WORK/gamma.request" >/dev/null
refused 77 "may admit members" trac metz member petition "$WORK/beta.request"
trac authority member delegate metz 44 >/dev/null
delegated() { trac metz member petition "$WORK/beta.request" -o "$WORK/petition"; }
wait_for 20 "metz has its region" delegated
refused 77 "may admit members" trac metz member petition "$WORK/gamma.request"
sed 's/^name beta$/name delta/' "$WORK/petition" >"$WORK/forged"
refused 2 "not signed by the key of hub" trac authority member admit "$WORK/forged"
trac authority member admit "$WORK/petition" >/dev/null
start beta
receive beta SERIAL0006
wait_for 20 "beta publishes" field_is lille entries 6

# --- a hub and a workshop are retired ---
trac solo init workshop --authority "$VKEY" --name solo --peer "$METZ_PEER" --commune 57463 \
	>/dev/null
trac solo member request -o "$WORK/solo.request" >/dev/null
trac metz member petition "$WORK/solo.request" -o "$WORK/petition" >/dev/null
trac authority member admit "$WORK/petition" >/dev/null
start solo
receive solo SERIAL0008
wait_for 20 "solo publishes through metz" field_is lille entries 7
trac late init workshop --authority "$VKEY" --name late --peer "$JOIN" --commune 57463 >/dev/null
trac late member request -o "$WORK/late.request" >/dev/null
trac metz member petition "$WORK/late.request" -o "$WORK/petition" >/dev/null
trac authority member revoke metz --reason retired >/dev/null
stop metz
receive solo SERIAL0009
wait_for 40 "solo finds another hub" field_is lille entries 8
retire alpha
wait_for 20 "alpha has no link" field_is alpha links 0
told() { grep -q "has been revoked" <(trac alpha status --json); }
wait_for 5 "alpha's operator learns why" told
proved lille SERIAL0005 || fail "an entry of a retired workshop is no longer proved"
wait_for 20 "it lives on at its peers" proved beta SERIAL0001
refused 77 "outside the regions" trac authority member admit "$WORK/petition"

# --- the guardians replace the authority's key ---
refused 64 "not a valid network name" "$BIN/trac" guardian init "$NETWORK/" "$WORK/guardian1"
for i in 1 2 3; do
	"$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"
done
refused 65 "not a succession" trac authority member succeed "$WORK/rotation"
refused 77 "no guardians" trac authority member succession -o "$WORK/succession"
[ ! -e "$WORK/authority/keys/sign.key.next" ] || fail "a key was made that nobody can approve"
# beta goes offline now, when it knows only the first choice of guardians
trac authority guardian name 1 "$(cat "$WORK/guardian2.vkey")" >/dev/null
level() { field_is beta members_size "$(field authority members_size)"; }
wait_for 20 "beta knows the first guardian" level
stop beta
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	"$(cat "$WORK/guardian3.vkey")" >/dev/null
trac authority member succession -o "$WORK/succession" >"$WORK/out"
grep -q 'trac guardian sign' "$WORK/out" || fail "wrong next step: $(cat "$WORK/out")"
"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian1" >"$WORK/out"
for word in "$NETWORK" "entry $(field authority members_size)" \
	"$(sed -n 's/^sign-key //p' "$WORK/succession")"; do
	grep -F -- "$word" "$WORK/out" >/dev/null || fail "the guardian is not shown $word"
done
refused 2 "1 of the 2" trac authority member succeed "$WORK/succession"
"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian3" >/dev/null
before=$(key_of lille authority)
trac authority member succeed "$WORK/succession" >/dev/null
changed() { [ "$(key_of "$1" authority)" != "$before" ]; }
wait_for 20 "lille follows" changed lille
trac gamma member request -o "$WORK/gamma.request" >/dev/null
trac authority member admit "$WORK/gamma.request" >/dev/null
# nodes that were offline or are new know only the first key
start beta
wait_for 20 "beta follows" changed beta
start gamma
receive gamma SERIAL0007
wait_for 20 "gamma publishes" field_is lille entries 9
stop authority
start authority
trac lille show SERIAL0007 --proof "$WORK/bundle" >/dev/null
"$BIN/trac" verify "$WORK/bundle" --authority "$VKEY" >/dev/null || fail "a bundle fails under the first key"

# --- an outdated request is refused: later signatures could not be verified ---
trac gamma member rotate -o "$WORK/stale" >/dev/null
rm "$WORK/gamma"/keys/*.next
trac gamma reload >/dev/null
receive gamma SERIAL0010
wait_for 20 "gamma publishes on with its old key" field_is authority entries 10
refused 77 "is outdated: it says that the old key" trac authority member rotate --yes "$WORK/stale"

# --- kill -9 between the request and the new keys, and while they are put in place ---
trac gamma member rotate -o "$WORK/rotation" >/dev/null
receive gamma SERIAL0011
kill -9 "$(pid_of gamma)"
wait "$(pid_of gamma)" 2>/dev/null || true
trac authority member rotate --yes "$WORK/rotation" >/dev/null
# the state after a crash between the renames of the two files
mv "$WORK/gamma/keys/link.key.next" "$WORK/gamma/keys/link.key"
start gamma
wait_for 20 "gamma publishes with its new key" field_is authority entries 11
[ ! -e "$WORK/gamma/keys/sign.key.next" ] || fail "gamma has not taken its new key"
for serial in SERIAL0007 SERIAL0010 SERIAL0011; do
	wait_for 20 "$serial is proved" proved lille $serial
done
"$BIN/trac" verify "$WORK/bundle" --authority "$VKEY" >/dev/null || fail "an old bundle fails"
check_all
