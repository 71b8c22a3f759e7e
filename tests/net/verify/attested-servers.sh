#!/usr/bin/env bash
# Who attests a device's bundle as a network grows: the authority, then hubs, but no released hub
# and nobody when offline. Released verifiers accept the bundles.
# area: verify
# cost: light
# releases: 0.3.0 each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/verify/attestation.bash
. tests/net/verify/attestation.bash
need_released

# bundle NODE NAME
bundle() { exits 0 trac "$1" show 5CG8ATT001 --proof "$WORK/$2"; }
is_signed() { json_matches '.pending == 0' trac alpha show 5CG8ATT001 --json; }

say "the only server attests, for a workshop that holds all logs"
make_authority
make_node workshop alpha --commune 31555
start alpha
give alpha 5CG8ATT001 $DONOR
give alpha 5CG8ATT002 $DONOR
wipe alpha 5CG8ATT001 success
wait_for 30 "alpha has signed" is_signed
bundle alpha early
grep -q "according to the network's authority, for this device only" "$WORK/out" ||
	fail "$(<"$WORK/out")"
attested '.state == "complete" and .hubs == ["authority"] and .devices_covered == 1' "$WORK/early"
[ "$(edit listed "$WORK/early")" = "alpha/0 alpha/2" ] || fail "$(edit text "$WORK/early")"

say "a released hub cannot attest, and does not prevent it"
next_port
make_node hub old --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
older old
BIN=${release[0.3.0]} start old
linked alpha 2
bundle alpha beside-old
attested '.hubs == ["authority"]' "$WORK/beside-old"
grep -q 'hub old: .*does not know' "$WORK/alpha/tracd.log" || fail "the released hub was not asked"
stop old
rm -r "$WORK/old"
trac authority member revoke old --reason misbehaved --from 0 >/dev/null

say "one hub"
start_hubs lille
wipe alpha 5CG8ATT001 failure
linked alpha 2
replicated alpha lille authority
bundle alpha whole
says "according to hub lille and the network's authority" verify "$WORK/whole"
for old in "${released[@]}"; do
	assert_json '.missing == [] and .proved == 3' \
		"$old/trac" verify "$WORK/whole" --authority "$VKEY" --json
done

say "the failed erasure is left out, with or without the attestation"
edit omit "$WORK/whole" "$WORK/short" alpha/3
lacks "$WORK/short" alpha/3
edit attest "$WORK/short" "$WORK/bare"
says "nobody has attested" verify "$WORK/bare"
attested '.state == "none" and .hubs == []' "$WORK/bare"

say "an attestation does not count for later events, or for another device"
edit attest "$WORK/whole" "$WORK/stale" "$WORK/early"
says "had not yet received all events" verify "$WORK/stale"
exits 0 trac alpha show 5CG8ATT002 --proof "$WORK/second"
edit attest "$WORK/short" "$WORK/mixed" "$WORK/second"
lacks "$WORK/mixed" alpha/1

say "offline"
for node in lille authority; do stop "$node"; done
bundle alpha offline
attested '.state == "none"' "$WORK/offline"

if browse "$WORK"/{early,whole,short,bare,stale}; then
	page_says "$WORK/early" yes "complete as of .* UTC, according to the network's authority"
	page_says "$WORK/whole" yes "according to hub lille and the network's authority"
	page_says "$WORK/short" partly "INCOMPLETE.*missing: alpha/3 "
	page_says "$WORK/bare" yes "nobody has attested"
	page_says "$WORK/stale" yes "nobody has attested.*had not yet received"
fi
check_all
