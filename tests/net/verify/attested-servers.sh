#!/usr/bin/env bash
# Who attests a device's bundle as a network grows: the authority, then hubs, and nobody when
# offline.
# area: verify
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/verify/attestation.bash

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

say "one hub"
start_hubs lille
wipe alpha 5CG8ATT001 failure
linked alpha 2
replicated alpha lille authority
bundle alpha whole
says "according to hub lille and the network's authority" verify "$WORK/whole"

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
