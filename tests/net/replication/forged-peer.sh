#!/usr/bin/env bash
# A peer sends an altered entry, an altered checkpoint, a false cosignature, or an entry signed by a
# key that is not a member's. Nothing is stored or counted, and an honest peer still delivers the
# true entry. A revoked member cannot connect; a later entry that a hub relays for it is void.
# area: replication
# cost: light quick sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/replication/forgery.bash

has_logged() { grep -qF -- "$2" "$WORK/$1/tracd.log"; }
# is_decided TEXT: true if lyon has dropped a peer for that reason, or has stored another entry
is_decided() { has_logged lyon "$1" || ! field_is lyon entries 1; }

deliver_true_entry() {
	start alpha
	wait_for 20 "lyon has the true entry" shows lyon 5CG8TRUE01
	assert_true_entry
	stop alpha
}

make_network true
for name in metz lille alpha beta; do set_peer "$name" "$LYON"; done

while IFS='|' read -r lie message reason; do
	say "forgery: $lie"
	start_lyon
	start_liar "$lie"
	wait_for 20 "lyon rejects it" is_decided "$reason"
	has_sent "$lie" "$message" || fail "$lie: metz has forged no $message"
	assert_nothing_stored "$lie" 1
	has_logged lyon "$reason" || fail "$lie: lyon does not log why it dropped metz"
	deliver_true_entry
	stop metz
	stop lyon
done <<END
entry|frame|of the log $NETWORK/alpha, but they do not match that log's signed checkpoint
checkpoint|head|the signature of "$NETWORK/alpha" is not valid
cosignature|head|cosignature: the signature of "$NETWORK/lille" is not valid
impostor|frame|metz sent entries that were not requested
stranger|frame|metz sent entries that were not requested
END

say "a revoked member connects"
: >"$WORK/beta/tracd.log"
start_lyon
start beta
is_refused() { has_logged beta 'refuses this node' || ! field_is lyon entries 1; }
wait_for 20 "lyon refuses beta" is_refused
assert_log beta 1 1
assert_collected 1
stop beta

say "a hub that has not heard of the revocation relays its entry"
start lille
wait_for 20 "lyon has the void entry" field_is lyon entries 2
assert_void_entry
stop lille
deliver_true_entry
check_all
