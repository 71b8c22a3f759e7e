#!/usr/bin/env bash
# A hub admits workshops of its region with one command: over its own link or
# another hub, while the authority is offline, and after kill -9; but only for its
# region, within its daily limit and while the delegation lasts.
# area: admission
# cost: waiting
. "$(dirname "$0")/../begin.bash"

alerts() { grep -q -- "$2" <(trac "$1" status --json); }
calm() { ! alerts "$@"; }
listed() { grep -q "\"name\": *\"$2\"" <(trac "$1" members --json); }
waits_for_nothing() { [ -z "$(ls "$WORK/$1/petitions")" ]; }
# ask_of NAME COMMUNE: writes the request of a workshop to $WORK/NAME.request
ask_of() {
	trac "$1" init workshop --authority "$VKEY" --name "$1" --peer "$JOIN" --commune "$2" \
		>/dev/null
	trac "$1" member request -o "$WORK/$1.request" >/dev/null
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node hub metz
start metz
# nancy knows only lille
make_node hub nancy
sed -i "s|$JOIN|$(field lille link_key)@127.0.0.1:$PORT|" "$WORK/nancy/tracd.conf"
start nancy
for name in alpha beta gamma delta eve; do ask_of $name 57463; done
ask_of paris 75056
for hub in metz nancy; do
	refused 77 "may admit members" trac $hub member admit "$WORK/alpha.request"
	trac authority member delegate $hub 44 >/dev/null
done
heard() { grep -q admitted <(trac "$1" member admit "$WORK/alpha.request"); }
wait_for 20 "metz has its region" heard metz

# --- over its own link and over another hub; a repeated request has no further effect ---
says "admitted: alpha" trac metz member admit "$WORK/alpha.request"
mv "$WORK/metz/"{keys,kept}
says "admitted: alpha" trac metz member admit "$WORK/alpha.request"      # by who may not see the keys
mv "$WORK/metz/"{kept,keys}
start alpha
wait_for 20 "alpha is in" field_is alpha admitted true
if grep -q "$JOIN" <(trac nancy peers --json); then fail "nancy is linked to the authority"; fi
delegated() { trac nancy member petition "$WORK/beta.request"; }
wait_for 20 "nancy has its region" delegated
says "admitted: beta" trac nancy member admit "$WORK/beta.request"
wait_for 5 "nancy asks no more" waits_for_nothing nancy
grep -q "at the request of hub nancy" "$WORK/authority/tracd.log" || fail "the authority does not say so"

grep -q "by nancy" <(trac authority members) || fail "it is not listed by whom beta was admitted"
grep -q "region 44" <(trac lille members) || fail "the region of metz is not listed"

# --- requests that a hub may not make ---
refused 77 "may admit members" trac metz member admit "$WORK/paris.request"
sed 's/^name gamma$/name other/' "$WORK/gamma.request" >"$WORK/forged"
refused 2 "not signed" trac metz member admit "$WORK/forged"
sed 's/^network .*/network other.example/' "$WORK/gamma.request" >"$WORK/forged"
refused 2 "trac: " trac metz member admit "$WORK/forged"
trac alpha2 init workshop --authority "$VKEY" --name alpha --peer "$JOIN" --commune 57463 \
	>/dev/null
trac alpha2 member request -o "$WORK/alpha2.request" >/dev/null
refused 65 "already" trac metz member admit "$WORK/alpha2.request"
refused 77 "only the authority" trac alpha member admit "$WORK/gamma.request"

# --- the authority is offline: requests wait at the hub, even after kill -9 ---
stop authority
says "is waiting for the authority" trac metz member admit "$WORK/gamma.request"
says "is waiting for the authority" trac metz member admit "$WORK/delta.request"
wait_for 20 "the operator sees it" alerts metz "admission of gamma waits"
says "is withdrawn" trac metz member admit --withdraw delta
refused 1 "no admission" trac metz member admit --withdraw delta
kill -9 "$(pid_of metz)"
wait "$(pid_of metz)" 2>/dev/null || true
start metz
wait_for 20 "it still waits" alerts metz "admission of gamma waits"
start authority
wait_for 60 "gamma is admitted" listed metz gamma
wait_for 20 "nothing waits" waits_for_nothing metz
calm metz "admission of" || fail "an alert stays"
if listed metz delta; then fail "delta was withdrawn"; fi

# --- the delegation ends while a request waits ---
stop authority
says "is waiting for the authority" trac metz member admit "$WORK/delta.request"
stop metz
start authority
trac authority member delegate metz none >/dev/null
start metz
wait_for 40 "it is refused" alerts metz "admission of delta was refused: .*Send the request to the auth"
refused 77 "Send the request to the authority" trac metz member admit "$WORK/delta.request"
if listed authority delta; then fail "delta was admitted"; fi

# --- during a succession the authority admits nobody: the hub must wait ---
wait_for 60 "lille reaches the authority again" prints '^authority .* connected ' trac lille peers --detail
for i in 1 2; do
	"$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"
done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
trac authority member succession -o "$WORK/succession" >/dev/null
says "being replaced" trac nancy member admit "$WORK/delta.request"
for i in 1 2; do
	"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null
done
trac authority member succeed "$WORK/succession" >/dev/null
joined lille
wait_for 60 "lille connects to the new key" prints '^authority .* connected ' trac lille peers --detail
wait_for 60 "delta is admitted" prints admitted trac nancy member admit "$WORK/delta.request"

# --- a hub that exceeds its daily limit: the authority's operator is told ---
mkdir "$WORK/many"
for i in $(seq 62); do
	ask_of "w$i" 57463
	mv "$WORK/w$i.request" "$WORK/many"
done
refused 64 "add --yes" trac nancy member admit "$WORK/many"
says "admitted: w62" trac nancy member admit --yes "$WORK/many"
says "limit of 64 admissions in 24 hours" trac nancy member admit "$WORK/eve.request"
alerts authority "admission requests from hub nancy" || fail "the authority's operator is not told"
trac authority member admit "$WORK/eve.request" >/dev/null
wait_for 20 "it is in, and asked for no more" waits_for_nothing nancy
check_all
