# shellcheck shell=bash
# Helpers for the tests of phones that share a serial number. Source this file after network.bash.
PLACEHOLDER=0123456789ABCDEF

# imei NUMBER: prints a valid IMEI
imei() {
	local digits sum=0 i d
	printf -v digits '35693803%06d' "$1"
	for i in {0..13}; do d=$((${digits:i:1} * (1 + i % 2))) sum=$((sum + d / 10 + d % 10)); done
	echo "$digits$(((10 - sum % 10) % 10))"
}
# phones NODE SERIAL FIRST LAST: records the arrivals of these phones on 2 March 2026
phones() {
	local n
	for ((n = $3; n <= $4; n++)); do
		printf '{"kind": "received", "serial": "%s", "imei": "%s", %s, %s}\n' \
			"$2" "$(imei "$n")" "\"donor\": \"$DONOR\", \"donor_type\": \"company\"" \
			'"maker": "Wiko", "device_type": "smartphone", "date": "2026-03-02"'
	done | trac "$1" record --quiet -
}
# reset NODE DEVICE [FIELD=VALUE...]
reset() { trac "$1" record --quiet reset "${@:2}" result=success date=2026-03-03; }
# hand_over NODE DEVICE [FIELD=VALUE...]
hand_over() {
	trac "$1" record given "${@:2}" recipient_type=final_user public=low_income department=31 \
		date=2026-03-05
}
# tablet NODE INVENTORY_NUMBER: records the arrival of a tablet that has no IMEI
tablet() {
	trac "$1" record --quiet received serial=$PLACEHOLDER maker=Archos asset_tag="$2" \
		scope="$DONOR" donor="$DONOR" donor_type=school device_type=tablet date=2026-03-02
}
# phone_is NODE IDENTIFIER DATA
phone_is() {
	local phone=".devices[] | select(any(.identifiers[]; .value == \"$2\"))"
	assert_json "[$phone | .data] == [\"$3\"]" trac "$1" show "$2" --json
}
# counted NODE I01 ALARMS
counted() {
	assert_json ".figures[0] | .numerator == $2 and .status != \"at_least\"" \
		trac "$1" indicators I01 --to 2026-03 --json
	assert_json "(.alarms | length) == $3" trac "$1" alarms --json
}
