# shellcheck shell=bash
# A year of departures and returns at the workshop $node. Source this file after network.bash.
# shellcheck disable=SC2154  # the test sets $node
LENT=5CG1000AA1 REPLACED=5CG2000BB2 SPARE=5CG3000CC3 RESOLD=5CG4000DD4 REPAIRED=5CG5000EE5

# step SERIAL MM-DD KIND [FIELD=VALUE...]
step() { exits 0 trac "$node" record "$3" serial="$1" maker=HP date="2026-$2" "${@:4}"; }
hand_over() {
	step "$1" "$2" made_available recipient_type=final_user public=low_income department=31 "${@:3}"
}
sell() { hand_over "$1" "$2" mode=solidarity_sale "price_cents=$3" "${@:4}"; }
record_year() {
	local serial
	for serial in $LENT $REPLACED $SPARE $RESOLD $REPAIRED; do
		arrive "$node" "$serial" 02
		wipe "$node" "$serial" 03 success
	done
	hand_over $LENT 03-10 mode=loan
	sell $REPLACED 03-11 8000
	sell $RESOLD 03-12 7000
	hand_over $REPAIRED 03-13 mode=market_sale price_cents=20000
	step $LENT 06-01 returned reason=loan_ended
	step $REPLACED 06-01 returned reason=after_sales
	step $REPLACED 06-02 returned reason=replaced exchange=yes
	sell $SPARE 06-02 8000 exchange=yes
	step $RESOLD 06-03 returned reason=after_sales
	sell $RESOLD 06-04 6000
	step $REPAIRED 06-05 returned reason=after_sales
	hand_over $REPAIRED 06-06 mode=market_sale to_owner=yes
}
