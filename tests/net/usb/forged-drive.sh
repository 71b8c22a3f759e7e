#!/usr/bin/env bash
# A USB drive has an altered entry, an altered checkpoint, a false cosignature, or an entry signed
# by a key that is not a member's. Nothing is stored or counted, and the same drive still delivers
# the true entry from an honest node. An entry that a member signed after its revocation is void.
# area: usb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/replication/forgery.bash
confirming not_arrived

DRIVE=$WORK/drive
mkdir "$DRIVE"
# sync_at NAME FILTER: synchronises that node with the drive; the report must satisfy the filter
sync_at() { assert_json "$2" trac "$1" sync "$DRIVE" --json; }

deliver_true_entry() {
	sync_at alpha '.given >= 1'
	sync_at lyon '.taken == 1'
	assert_true_entry
}

# A revoked member can read only what was written before its revocation.
make_network sync_at lyon '.unread == 0'
start alpha

say "a revoked member writes to the drive"
start_lyon
start beta
sync_at beta '.given == 1'
stop beta
sync_at lyon '.taken == 1'
assert_void_entry
deliver_true_entry
stop lyon

# metz gets an entry of its own, which accompanies each forgery. Its arrival proves that lyon has
# read the forged segment.
start authority
set_peer metz "$JOIN"
start metz
trac metz record --quiet --kind stocked serial=5CG8METZ01 maker=HP place=shop commune=31555
wait_for 20 "metz has signed its entry" field_is metz published_size 1
stop metz
stop authority

for lie in entry checkpoint cosignature impostor stranger; do
	say "forgery: $lie"
	rm -r "$DRIVE/tracd"
	start_lyon
	sync_at lyon '.taken == 0'
	start_liar "$lie"
	sync_at metz '.given == 2'
	stop metz
	for message in head frame; do has_sent "$lie" "$message" || fail "$lie: no forged $message"; done
	sync_at lyon '.unread == 0'
	assert_log metz 1 1
	assert_nothing_stored "$lie" 2
	case $lie in
	entry | checkpoint | cosignature) has_rejected || fail "$lie: lyon counts no rejection" ;;
	esac
	deliver_true_entry
	stop lyon
done
check_all
