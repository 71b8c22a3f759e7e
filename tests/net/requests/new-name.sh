#!/usr/bin/env bash
# The requests of a recipient, met or open, follow a new name and an erasure.
# area: requests
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash
. tests/net/backup/workshop.bash

start_workshop
ready alpha laptop 5CG3000AAA 5CG3001AAA 5CG3002AAA 5CG3003AAA
met=$(ask alpha device_type=laptop "person=Nadia Benali" contact=0611111111)
open=$(ask alpha device_type=laptop "person=BENALI Nadia" contact=0622222222 confirm=repeated)
other=$(ask alpha device_type=laptop "person=Karim Benali")
give alpha 5CG3000AAA final_user "need=$met" "person=Nadia Benali" >/dev/null
trac alpha record -q reserved serial=5CG3001AAA "need=$open"

# are_named NAME: both requests have the name, and so are in her personal data
are_named() {
	request_is alpha "$met" ".person == \"$1\"" --closed
	request_is alpha "$open" ".person == \"$1\""
	request_is alpha "$other" '.person == "Karim Benali"'
	assert_json '[.other[].request // empty] | length == 2' \
		trac alpha privacy person "$1" --json
}

say "a correction, an edit, its undo and its restore rename both requests"
says "$open" eval "trac alpha household 5CG3000AAA 'person=Nadia Durand' 2>&1"
are_named "Nadia Durand"
trac alpha edit 5CG3000AAA "person=Nadia Lemoine" >/dev/null
are_named "Nadia Lemoine"
undone=$(trac alpha undo 5CG3000AAA --json | jq -r '.events[-1].reference')
are_named "Nadia Durand"
trac alpha undo "$undone" >/dev/null
are_named "Nadia Lemoine"

say "a device that went to somebody else renames nobody"
give alpha 5CG3002AAA final_user "person=Karim Benali" >/dev/null
trac alpha edit 5CG3002AAA "person=Yann Morvan" >/dev/null
trac alpha edit 5CG3002AAA "person=Karim Benali" >/dev/null
trac alpha household 5CG3002AAA "person=Nadia Lemoine" >/dev/null
are_named "Nadia Lemoine"
trac alpha household 5CG3002AAA --forget >/dev/null

say "a met request can be corrected, and belongs to its recipient under any name"
family=$(ask alpha device_type=laptop "person=Famille Kerbat" contact=0633333333)
give alpha 5CG3003AAA final_user "need=$family" "person=Anne Guivarch" >/dev/null
trac alpha requests edit -q "$family" "person=Famille Kerbrat"
refused 65 "already closed" trac alpha requests edit "$family" urgent=yes
says "for Famille Kerbrat" trac alpha privacy person "Anne Guivarch"

say "an erasure withdraws the open request and frees its device, also after a restore"
trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"
says "open request (withdrawn)" trac alpha erase --yes --name "Nadia Lemoine"
says "Famille Kerbrat" trac alpha erase --yes --name "Anne Guivarch"
is_erased() {
	! grep -qaEi 'Nadia|Lemoine|Kerbrat|06(11|22|33){4}' "$WORK"/alpha/bench/private.db*
}
expect_erased() {
	wait_for 30 "the names and the contacts are erased" is_erased
	request_is alpha "$open" '.state == "withdrawn"' --closed
	request_is alpha "$other" '.person == "Karim Benali"'
	assert_json '.devices == []' trac alpha stock --step reserved --json
}
expect_erased
lose_disk
trac alpha restore --from "$WORK/usb" "${PASSPHRASE[@]}" >/dev/null
start alpha
expect_erased
check_all
