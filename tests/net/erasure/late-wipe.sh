#!/usr/bin/env bash
# A wipe after a departure does not show that the device left erased, with or without an inventory.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming already_gone unknown_recipient

month=0
# Each device has a month of its own, so that the indicators count it alone.
receive_next() {
	month=$((month + 1))
	pc=5CG00001$month
	printf -v period '2026-%02d' $month
	record received 10 maker=HP type=laptop donor_type=company
	exits 0 trac shop record tested "$pc" passed date="$period-10"
	record ready 10
}
# record ACTION DAY FIELD...
record() { exits 0 trac shop record "$1" "$pc" date="$period-$2" "${@:3}"; }
is_refurbished() {
	assert_json "any(.. | objects; .rule == \"refurbished\" and .verdict == \"$1\")" \
		trac shop show "$pc" --json
}
# counted INDICATOR VALUE
counted() {
	assert_json ".figures[0].numerator == $2" \
		trac shop indicators "$1" --from "$period" --to "$period" --json
}
left_with_data() {
	is_refurbished false
	counted I03d 1
	counted I19 0
	counted I03c 0
}

make_authority
make_node workshop shop --commune 31555
start shop

for has_inventory in true false; do
	say "a later wipe does not change a hand-over (inventory: $has_inventory)"
	receive_next
	! $has_inventory || record identified 10 medium="WD00001$month:hdd"
	record given 11 public=low_income
	record wiped 13
	left_with_data

	say "nor a shipment that transfers the ownership"
	receive_next
	! $has_inventory || record identified 10 medium="WD00001$month:hdd"
	record sent '11 09:00' to=lac nature=ownership
	record wiped '11 15:00'
	is_refurbished false
done

say "a disk that is found after the hand-over has left with its data, even if it is wiped later"
receive_next
record wiped 10 medium.serial=WD0000100
record given 11 public=low_income
record identified 13 medium=WD0000100:hdd,WD0000101:hdd
record wiped 14 medium.serial=WD0000101
left_with_data

say "a forgotten wipe counts if it is recorded with its true date"
receive_next
record given 11 public=low_income
record wiped 10
is_refurbished true
counted I03d 0
counted I03c 1

say "a shipment that transfers only the possession may precede the wipe"
receive_next
record sent '11 09:00' to=lac nature=possession
record wiped '11 15:00'
is_refurbished true
check_all
