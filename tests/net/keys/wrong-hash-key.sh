#!/usr/bin/env bash
# A wrong hash.key is reported at a restore and at the start, and no data is deleted because of it.
# area: keys
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received

households_are() {
	assert_json ".figures[0] | $1" trac shop indicators I03 --to 2026-10 --json
}
totals() { private_sql shop "SELECT hex(sealed) FROM counter_forgotten"; }
use_key() { install -m 600 "$WORK/$1" "$WORK/shop/keys/hash.key"; }
printf '%064d\n' 7 >"$WORK/wrong.key"

say "version 1.2.0 stored no check value"
open_stored no-check-value 1.2.0
total=$(private_sql shop "SELECT hex(value) FROM facts WHERE name GLOB 'forgotten/*'")
[ "$total" ] || fail "the stored data has no total of forgotten recipients"
cp "$WORK/shop/keys/hash.key" "$WORK/right.key"
use_key wrong.key
mv "$WORK/shop/keys" "$WORK/keys"
rm -r "$WORK"/shop*
refused 0 'hash.key is not the key' trac shop restore --from "$WORK/backup" --keys "$WORK/keys"

notices_wrong_key() {
	use_key wrong.key
	start shop
	has_alert shop 'hash.key is not the key' || fail "$(trac shop status)"
	shows shop 5CG6102AAA made_available || fail "lookups do not work"
	refused 2 hash.key trac shop indicators I03
	refused 2 hash.key trac shop "${GIFT[@]}" serial=5CG6104AAA 'person=Paul Morel'
	refused 2 hash.key trac shop store check
	stop shop
}
has_check_value() { [ "$(private_sql shop "SELECT 1 FROM facts WHERE name = 'hash-key'")" ]; }

say "the start notices it without a check value"
notices_wrong_key

build_obstacles
page=$(private_sql shop "SELECT rootpage FROM sqlite_schema WHERE name = 'recipients'")
for obstacle in timeout bad-block; do
	say "$obstacle: a key that could not be verified is verified later"
	ln -s "$WORK/shop/bench/private.db" "$OBSTACLES/$obstacle"
	start shop env LD_PRELOAD="$PRELOAD" BAD_OFFSET=$(((page - 1) * 4096))
	! has_alert shop 'hash.key is not the key' || fail "the obstacle has no effect"
	# Only a damaged database is used meanwhile.
	[ $obstacle = bad-block ] ||
		refused 74 private.db trac shop "${GIFT[@]}" serial=5CG6104AAA 'person=Paul Morel'
	rm "$OBSTACLES/$obstacle"
	wait_for 30 "the wrong key is reported" has_alert shop 'hash.key is not the key'
	refused 2 hash.key trac shop "${GIFT[@]}" serial=5CG6104AAA 'person=Paul Morel'
	stop shop
done

say "the advice helps, and the check value is stored as soon as a lock has ended"
use_key right.key
lock shop
start shop
! has_check_value || fail "the lock has no effect"
unlock
wait_for 30 "the check value is stored" has_check_value
households_are '.status == "exact" and .numerator == 3'
stop shop

say "the start notices it with a check value, and the advice helps"
notices_wrong_key
use_key right.key
start shop
households_are '.status == "exact" and .numerator == 3'
stop shop

say "the manual's way to get the key from its sealed copy works"
echo 'correct horse battery staple' >"$WORK/words"
trac shop backup -q --keys --passphrase-file "$WORK/words" "$WORK/sealed"
trac empty restore --keys "$WORK/sealed/keys.sealed" --passphrase-file "$WORK/words" >/dev/null
cmp "$WORK/right.key" "$WORK/empty/keys/hash.key"

say "a workshop that has lost the key can go on, and a question deletes nothing"
use_key wrong.key
refused 2 --lost-hash-key trac shop store repair --yes
exits 2 trac shop store repair --lost-hash-key
says 'Nothing is deleted' trac shop store repair --lost-hash-key --yes
start shop
trac shop "${GIFT[@]}" serial=5CG6104AAA 'person=Paul Morel' 2>/dev/null
has_once shop 5CG6104AAA 'Paul Morel'
households_are '.status != "exact"'
[ "$(totals)" = "$total" ] || fail "the total of forgotten recipients has changed"
check_all
