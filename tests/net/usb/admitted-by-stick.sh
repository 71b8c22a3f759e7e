#!/usr/bin/env bash
# A workshop that never had a link is admitted by a stick: its request goes out, the member log with
# its admission comes back. What strangers leave there waits for a person, within limits.
# area: usb
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
STICK=$WORK/stick
mkdir "$STICK"
sync_of() { trac "$1" sync "${3:-$STICK}" --json | sed -n "s/.*\"$2\": \([a-z0-9]*\).*/\1/p"; }
listed() { grep -q "\"name\": *\"$2\"" <(trac "$1" members --json | sed '/"requests"/,$d'); }
alerts() { grep -q -- "$2" <(trac "$1" status --json); }
# apart NAME COMMUNE: makes and starts a workshop without a network, which knows the authority's key
apart() {
	trac "$1" init workshop --authority "$VKEY" --name "$1" --title "Atelier $1" --commune "$2" \
		>/dev/null
	start "$1" unshare -rn
}

make_authority
next_port
make_node hub metz --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start metz
trac authority member delegate metz 44 >/dev/null
apart alpha 57463
apart paris 75056

say "the request goes onto the stick, and waits at the hub of its region"
says 'requests admission with the key' trac alpha sync "$STICK"
key=$(sed -n 's/.* with key //p' "$WORK/out")
grep -q "to your region's hub" "$WORK/out" || fail "$(cat "$WORK/out")"
wait_for 20 "metz has its region" prints '"region": "44"' trac metz members --json
says "Atelier alpha) requests admission with the key $key" trac metz sync "$STICK"
grep -q 'trac member admit alpha' "$WORK/out" || fail "$(cat "$WORK/out")"
says "Atelier alpha) requests admission with the key $key" trac metz members
alerts metz 'requested admission by USB drive: 1' || fail "trac status does not tell"
[ "$(sync_of alpha asks)" = true ] || fail "alpha is admitted already"
[ "$(sync_of alpha unread)" = 0 ] || fail "what metz left for the members counts as damaged"

say "a person admits it, and the member log goes back by the same stick"
says 'admitted: alpha' trac metz member admit alpha
if alerts metz 'by USB drive'; then fail "the alert stays"; fi
[ "$(sync_of metz given)" -gt 0 ] || fail "metz leaves nothing for alpha"
if listed alpha alpha; then fail "alpha knows already"; fi
says 'This node is now a member of the network' trac alpha sync "$STICK"
if grep damaged "$WORK/out"; then fail "a normal admission reports damage"; fi
listed alpha alpha || fail "alpha does not know that it is a member"
listed alpha metz || fail "alpha does not know metz"

say "it goes on as a member: what others recorded comes to it"
make_node workshop beta --commune 57463
start beta
receive beta 5CG7XK2
wait_for 20 "metz has what beta recorded" shows metz 5CG7XK2 received
for _ in 1 2; do
	[ "$(sync_of metz given)" -gt 0 ] || fail "metz leaves nothing for the new member"
	[ "$(sync_of alpha taken)" -gt 0 ] || fail "nothing came"
done
shows alpha 5CG7XK2 received || fail "alpha does not show what came"

say "whom the hub may not admit is sent on to the authority, which asks its operator"
says 'requests admission with the key' trac paris sync "$STICK"
says 'paris requests admission, but this node cannot admit it: "paris" (commune 75056)' trac metz sync "$STICK"
says 'trac member admit paris' trac authority sync "$STICK"
alerts authority 'requested admission by USB drive: 1' || fail "trac status does not tell"
stop authority
start authority
alerts authority 'requested admission by USB drive: 1' || fail "it is forgotten after a restart"
trac authority member admit --withdraw paris >/dev/null
refused 1 'no request with that name' trac authority member admit paris
says 'trac member admit paris' trac authority sync "$STICK"
says 'admitted: paris' trac authority member admit paris
if alerts authority 'by USB drive'; then fail "the alert stays"; fi
[ "$(sync_of authority given)" -gt 0 ] || fail "the authority leaves nothing for paris"
says 'This node is now a member of the network' trac paris sync "$STICK"

say "a hub without a link has its workshops admitted by the same stick, too"
stop metz
start metz unshare -rn
apart lune 57463
says 'requests admission with the key' trac lune sync "$STICK"
says 'trac member admit lune' trac metz sync "$STICK"
says 'lune is waiting for the authority' trac metz member admit lune
says 'lune requests admission, but this node cannot admit it: the request is being forwarded' \
	trac metz sync "$STICK"
trac authority sync "$STICK" >"$WORK/out"
if grep -q 'member admit lune' "$WORK/out"; then fail "its operator is asked all the same"; fi
listed authority lune || fail "lune is not admitted: $(cat "$WORK/out")"
says 'This node is now a member of the network' trac lune sync "$STICK"
says 'Events and membership changes received' trac metz sync "$STICK"
asks_no_more() { ! alerts metz 'admission of lune'; }
wait_for 20 "metz asks no more" asks_no_more
stop metz
start metz

say "who finds a stick leaves nothing but requests, and no more than a person looks through"
# request_of NAME HOME [COMMUNE]: makes a workshop, which never runs, and writes its request
request_of() {
	trac "$2" init workshop --authority "$VKEY" --name "$1" --commune "${3:-57463}" >/dev/null
	trac "$2" member request -o "$WORK/$2.request" >/dev/null
}
# leave FILE STICK NUMBER: puts a request onto a stick, as its workshop would
leave() {
	local size
	printf -v size '\\x%02x' $(($(wc -c <"$1") >> 8)) $(($(wc -c <"$1") & 255))
	mkdir -p "$2/tracd"
	{ printf 'TRN1\0\0%b' "$size"; cat "$1"; } >"$WORK/sheet"
	printf -v size '\\x%02x' $(($(wc -c <"$WORK/sheet") >> 8)) $(($(wc -c <"$WORK/sheet") & 255))
	# the number that nobody has here, and a sheet behind its length
	{ printf '\0\0\0\0\0\0\0\0\0\0%b' "$size"; cat "$WORK/sheet"; } >"$2/tracd/$(printf '%016x' "$3").trac"
}
request_of gamma gamma
leave "$WORK/gamma.request" "$WORK/found" 1
says 'trac member admit gamma' trac metz sync "$WORK/found"
request_of gamma thief
leave "$WORK/thief.request" "$WORK/found" 1
says 'gamma, with a different key, is already waiting' trac metz sync "$WORK/found"
sed 's/^name gamma$/name delta/' "$WORK/gamma.request" >"$WORK/forged"
leave "$WORK/forged" "$WORK/found" 1
[ "$(trac metz sync "$WORK/found" --json | grep -c '"name"')" = 0 ] || fail "a forged request is taken"
head -c 9000 /dev/zero | tr '\0' x >"$WORK/large"
leave "$WORK/large" "$WORK/found" 1
[ "$(sync_of metz unread "$WORK/found")" = 1 ] || fail "a large request is taken"
rm "$WORK/found/tracd"/*.trac
for i in {1..64}; do
	request_of "w$i" "w$i"
	leave "$WORK/w$i.request" "$WORK/found" "$i"
done
says '64 workshops are already waiting' trac metz sync "$WORK/found"
[ "$(grep -c 'trac member admit w' "$WORK/out")" = 63 ] || fail "$(cat "$WORK/out")"
alerts metz 'requested admission by USB drive: 64' || fail "trac status does not tell"
check_all
