#!/usr/bin/env bash
# No default opens the logs to a port, or the authority to the API, and no key is replaced unasked.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

in_terminal() { script -qec "'$BIN/trac' --home '$WORK/authority' $1" /dev/null <<<"$2"; }
key_of() {
	trac authority members --json | jq -r '.members[] | select(.name == "lac") | .sign_key'
}

say "public pages need only http_public"
trac server init authority --network "$NETWORK" --name server --listen 127.0.0.1:7500 \
	--public-url https://trac.example.org >/dev/null
if grep '^http =' "$WORK/server/tracd.conf"; then fail "init has opened the logs"; fi
make_authority
stop authority
next_port
trac authority config set http_public "127.0.0.1:$PORT" >/dev/null
start authority
wait_for 20 "the dashboard answers" curl -fs -o /dev/null "http://127.0.0.1:$PORT/"
exits 22 curl -fs "http://127.0.0.1:$PORT/logs/authority/checkpoint"
assert_json ".dashboard == \"http://127.0.0.1:$PORT/\"" trac authority status --json

refused 78 "does not run on the authority" trac authority api --listen 127.0.0.1:0
refused 64 "nothing was verified" trac authority verify

say "a member's keys are replaced after a yes"
make_node workshop lac --commune 31555
start lac
before=$(key_of)
wait_for 20 "lac requests new keys" trac lac member rotate -o "$WORK/request"
new=$(sed -n 's/^sign-key //p' "$WORK/request")
refused 64 "lac requests the key" trac authority member rotate "$WORK/request"
exits 77 in_terminal "member rotate '$WORK/request'" no
grep -qF "$new" "$WORK/out" || fail "the key is not shown: $(<"$WORK/out")"
[ "$(key_of)" = "$before" ] || fail "the keys were replaced"
exits 0 in_terminal "member rotate '$WORK/request'" yes
[ "$(key_of)" != "$before" ] || fail "the keys were not replaced"

say "so does a guardian sign"
trac authority guardian name 1 "$("$BIN/trac" guardian init "$NETWORK" "$WORK/key")" >/dev/null
exits 0 trac authority member succession -o "$WORK/succession"
cp "$WORK/succession" "$WORK/unsigned"
refused 64 "$NETWORK requests the key" trac authority guardian sign "$WORK/succession" \
	--key "$WORK/key"
exits 77 in_terminal "guardian sign '$WORK/succession' --key '$WORK/key'" no
cmp "$WORK/succession" "$WORK/unsigned" || fail "the guardian has signed"
exits 0 in_terminal "guardian sign '$WORK/succession' --key '$WORK/key'" yes
exits 0 trac authority member succeed "$WORK/succession"
check_all
