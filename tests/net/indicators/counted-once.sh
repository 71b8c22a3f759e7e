#!/usr/bin/env bash
# Refunds, market sales, replacements, disputed arrivals and arrivals without a known shipment each
# give the true indicators, with the true status.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
for name in lac pont; do
	make_node workshop $name --commune 31555
	start $name
done

# prepare SERIAL [FIELD=VALUE...]: a device is ready at lac
prepare() {
	exits 0 trac lac record received "$1" maker=HP donor_type=company "${@:2}"
	exits 0 trac lac record wiped "$1"
	exits 0 trac lac record refurbished "$1"
}
# has INDICATOR NUMBER STATUS: at lac
has() {
	assert_json ".figures[0] | .numerator == $2 and .status == \"$3\"" \
		trac lac indicators "$1" --member lac --json
}
incomplete() {
	assert_json "[.devices[].device] | join(\" \") == \"$*\"" trac lac stock --step incomplete --json
}

say "a refunded sale is no hand-over"
for serial in 5CG1KEPT 5CG2REFUND; do
	prepare $serial type=laptop
	exits 0 trac lac record sold $serial price=50 public=low_income
done
exits 0 trac lac record returned 5CG2REFUND reason=refunded
has I03 1 exact
has I03t 1 exact
has I25 5000 exact

say "only a hand-over that could count makes I03 a lower bound"
prepare 5CG3MARKET type=laptop
exits 0 trac lac record made_available 5CG3MARKET recipient_type=final_user \
	mode=market_sale price=300
has I03 1 exact
prepare 5CG4NOTYPE
exits 0 trac lac record given 5CG4NOTYPE public=low_income recipient='Zoé Vantroys'
has I03 1 at_least
incomplete 5CG4NOTYPE
exits 0 trac lac edit 5CG4NOTYPE device_type=laptop
incomplete
has I03 2 exact

say "a second device for a household whose first one is in after-sales needs an answer"
exits 0 trac lac record returned 5CG4NOTYPE reason=after_sales
prepare 5CG5SECOND type=laptop
second=(trac lac record given 5CG5SECOND public=low_income recipient='Zoé Vantroys')
refused 65 'would count twice' "${second[@]}"
exits 0 "${second[@]}" exchange=yes
has I03 2 exact

say "a disputed arrival is no second collection"
wait_for 60 "pont has the log of lac" knows_all pont lac
exits 0 trac pont record received 5CG2REFUND maker=HP donor_type=company \
	confirm=disputed,held_elsewhere
wait_for 60 "the authority holds all" knows_all authority lac pont
assert_json '.figures[0].numerator == 5' trac authority indicators I01 --json

say "an offline workshop records an arrival before it knows of the shipment"
prepare 5CG6SHIPPED type=laptop
for name in pont authority; do stop $name; done
exits 0 trac lac record sent 5CG6SHIPPED to=pont
stop lac
start pont
exits 0 trac pont record arrived 5CG6SHIPPED maker=HP
for name in authority lac; do start $name; done
wait_for 60 "the authority holds all" knows_all authority lac pont
assert_json '.devices | length == 1 and .[0].holder == "pont" and .[0].data == "erased"' \
	trac authority show 5CG6SHIPPED --json
assert_json '.figures[0].numerator == 6' trac authority indicators I01 --json
check_all
