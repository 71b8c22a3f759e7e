#!/usr/bin/env bash
# A request follows another workshop's delivery error, on both sides of the saved position in that
# workshop's log.
# area: requests
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

SAVE_EVERY=4096 # as in daemon/record/deliveries.c
# step NODE DAYS_AGO KIND FIELD=VALUE...: prints the id of the event
step() {
	trac "$1" record --json "$3" serial=5CG2000AAA maker=HP "date=$(days_ago "$2")" "${@:4}" |
		jq -r '.events[0].id'
}
open_requests_are() { json_matches ".requests | length == $1" trac alpha requests --json; }

make_authority
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
done
joined alpha
ready alpha laptop 5CG2000AAA
request=$(ask alpha 'person=Léa Roux' device_type=laptop public=low_income "date=$(days_ago 30)")
exits 0 give alpha 5CG2000AAA final_user "need=$request" "date=$(days_ago 20)"
exits 0 step alpha 18 returned reason=after_sales
shipment=$(step alpha 16 transfer_sent recipient=beta nature=ownership)
wait_for 60 "beta knows the shipment" shows beta 5CG2000AAA transfer_sent
exits 0 step beta 14 transfer_received "shipment=$shipment"
exits 0 step beta 12 made_available to_owner=yes
jq -nc --argjson count $((SAVE_EVERY - 1 - $(field beta own_size))) 'range($count) |
	{kind: "received", serial: "8CC\(1000000 + .)", maker: "HP", donor_type: "company"}' |
	trac beta record -q -
exits 0 open_requests_are 0

say "the last entry before the saved position reopens the request"
error=$(step beta 10 returned reason=delivery_error)
wait_for 60 "the request is open" open_requests_are 1
wait_for 60 "the position is saved" prints "^$SAVE_EVERY$" \
	private_sql alpha "SELECT entries FROM delivery_positions"

say "after a restart, the first entry after it closes the request again"
stop alpha
exits 0 undo beta "$error"
start alpha
wait_for 60 "the request is closed" open_requests_are 0
request_is alpha "$request" '.state == "met"' --closed
check_all
