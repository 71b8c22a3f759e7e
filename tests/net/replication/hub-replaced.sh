#!/usr/bin/env bash
# The machine of the only hub is lost, and another hub takes its place under another name. Workshops
# that know nobody else go over, also one that was restored from an older backup, and nobody touches
# a file. WORKSHOPS=30 tries it with more of them.
# area: replication
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

shops=()
for i in $(seq "${WORKSHOPS:-5}"); do shops+=("shop-$i"); done
restored=${shops[0]} keyed=${shops[1]}
printf 'four words for one test\n' >"$WORK/words"
linked_with() { trac "$1" peers | grep -q "^$2 "; }
settings() { (cd "$WORK" && sha256sum shop-*/tracd.conf); }

make_authority
start_hubs est
joins=$(trac est join)
for shop in "${shops[@]}"; do
	trac "$shop" init workshop --authority "$VKEY" --name "$shop" --commune 31555 --peer "$joins" >/dev/null
	trac "$shop" member request | trac authority member admit /dev/stdin >/dev/null
	start "$shop"
done
for shop in "${shops[@]}"; do wait_for 60 "$shop is linked" linked_with "$shop" est; done
receive "$restored" 5CG8OLD01
trac "$restored" backup "$WORK/month" --keys --passphrase-file "$WORK/words" >/dev/null
receive "$restored" 5CG8OLD02
receive "$keyed" 5CG8OLD03
trac "$keyed" backup "$WORK/keys" --keys --passphrase-file "$WORK/words" >/dev/null
wait_for 60 "others hold both" field_is "$restored" delivered 2
wait_for 60 "the authority has all" field_is authority entries 3
settings | grep -v "$keyed/" >"$WORK/before"

say "the disks of two workshops are lost, and the machine of the hub"
stop est
for shop in "$restored" "$keyed"; do
	stop "$shop"
	mv "$WORK/$shop" "$WORK/lost-$shop"
	rm -r "$WORK/$shop.fence"
done
trac authority member revoke est --reason retired >/dev/null
start_hubs ouest
trac "$keyed" restore --quiet --keys "$WORK/keys/keys.sealed" --passphrase-file "$WORK/words"
start "$keyed"
trac "$restored" restore --from "$WORK/month" --passphrase-file "$WORK/words" >/dev/null
start "$restored"
field_is "$restored" quarantine true || fail "an old backup publishes at once"

say "whose keys alone came back is told to ask for a line of somebody who is there"
is_told() {
	advised=$(sed -n 's/^ *-> .*, then run: \(trac .* join\) LINE$/\1/p' \
		<(trac "$keyed" doctor))
	[ "$advised" ]
}
wait_for 60 "$keyed is told" is_told
PATH=$BIN:$PATH sh -c "$advised $(trac ouest join)" >/dev/null

say "all find the new one"
for shop in "${shops[@]}"; do wait_for 120 "$shop has gone over" linked_with "$shop" ouest; done
for shop in "$restored" "$keyed"; do
	wait_for 120 "the quarantine of $shop ends" field_is "$shop" quarantine false
	receive "$shop" "5CG8N-$shop"
done
for shop in "${shops[@]}"; do receive "$shop" "5CG8-$shop"; done
wait_for 60 "the new hub has all" field_is ouest entries $((5 + ${#shops[@]}))
settings | grep -v "$keyed/" | diff "$WORK/before" - || fail "somebody had to touch a file"
for shop in "${shops[@]}"; do
	trac "$shop" peers >"$WORK/out"
	if grep est "$WORK/out" | grep -v ouest; then fail "$shop still looks for the retired one"; fi
done
rm -r "$WORK"/lost-*
check_all
