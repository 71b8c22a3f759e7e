#!/usr/bin/env bash
# The stock, the exports, and the private and public pages of a device state the same facts.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
make_node hub lille --http 127.0.0.1:0
start lille
make_node workshop alpha --commune 31555
start alpha
enter_web alpha

# record SERIAL DAY KIND FIELD=VALUE...: DAY is in March 2025
record() {
	trac alpha record --quiet --kind "$3" serial="$1" maker=HP \
		date="2025-03-$2T10:00:00Z" "${@:4}"
}
# text URL: prints that page as one line of text
text() {
	visit -b "$WORK/jar" -H 'Accept-Language: en' "$1" | sed 's/<[^>]*>/ /g' | tr -s ' \n' ' '
}
page() { text "$site$1"; }
public_page() { text "http://127.0.0.1:$(field lille http_port)/d/$1"; }
# give SERIAL DAY FIELD=VALUE...
give() {
	record "$1" "$2" made_available mode=donation recipient_type=final_user public=low_income \
		department=31 "${@:3}"
}
# in_stock OPTION...: prints the devices that trac stock lists with these options
in_stock() { trac alpha stock --json "$@" | jq -c '[.devices[].device]'; }
ACME=73282932000074
TOWN=21310555400017

say "a report that a device is missing is not its arrival"
record 5CG1000MIS 01 donation_announced donor_type=company donor=$ACME count=1
record 5CG1000MIS 02 received origin=external donor_type=company discrepancy=missing
record 5CG1000MIS 10 identified device_type=laptop
says '1 device is here, but its donor is not recorded' page /
says 'To receive' page /device/5CG1000MIS

say "the donor is the one who delivered the device, whoever announced it before or after"
record 5CG2000DON 01 donation_announced donor_type=company donor=$ACME count=1
record 5CG2000DON 02 received origin=external donor_type=local_authority donor=$TOWN
record 5CG2000DON 03 donation_announced donor_type=company donor=$ACME count=1
says "Donor $TOWN" page /device/5CG2000DON
says 5CG2000DON in_stock --donor $TOWN
record 5CG2000DON 04 data_erased medium.serial=S4EUNX0M715 medium.type=hdd level=clear \
	technique=overwrite tool=nwipe verification=full verification_result=success result=success
give 5CG2000DON 05
record 5CG2000DON 20 identified device_type=laptop
assert_json "[.devices[].donor] == [\"$TOWN\"]" trac alpha reassess --json

say "a device that its user donates back is no longer from its first donor"
record 5CG3000BAC 01 received origin=external donor_type=company donor=$ACME lot=L2025-1
says 'Lot L2025-1' page /device/5CG3000BAC
says 5CG3000BAC in_stock --lot L2025-1
give 5CG3000BAC 02
record 5CG3000BAC 03 returned reason=donated_back
says 'Donor Its previous user' page /device/5CG3000BAC
! prints 5CG3000BAC in_stock --donor $ACME || fail "the stock names the former donor"

say "nor is it in the lot of its first donation"
! prints 5CG3000BAC in_stock --lot L2025-1 || fail "the stock names the former lot"
! prints "Lot L2025-1" page /device/5CG3000BAC || fail "the page names the former lot"

say "EPCIS declares only retracted events as errors, and commissions by one that counts"
# retract SERIAL DAY KIND: retracts the last event of that kind
retract() {
	local id
	id=$(trac alpha show "$1" --json |
		jq -r "[.devices[0].events[] | select(.kind == \"$3\")][-1].id")
	record "$1" "$2" corrected target="$id" reason=did_not_occur
}
record 5CG4000EPC 01 received origin=external donor_type=company donor=$ACME lot=L2025-4
record 5CG4000EPC 02 identified device_type=desktop
retract 5CG4000EPC 03 identified
record 5CG4000EPC 04 identified device_type=laptop
record 5CG4000EPC 05 audited decision=reuse
retract 5CG4000EPC 06 audited
retract 5CG4000EPC 07 corrected
assert_json '[.epcisBody.eventList[] | select(.errorDeclaration | not) | .bizStep]
	== ["receiving", "commissioning", "inspecting"]' \
	trac alpha export events --lot L2025-4 --as epcis

say "both pages show the health of the battery that is in the device"
# both_pages LABEL SERIAL WORDS: prints whether the private and the public page contain the words
both_pages() {
	wait_for 30 "the hub has all events" knows_all lille alpha
	if prints "$3" page "/device/$2"; then printf 'yes '; else printf 'no '; fi
	if prints "$3" public_page "$1"; then echo yes; else echo no; fi
}
label=$(trac alpha label new --json | jq -r '.. | .value? // empty')
record 5CG5000BAT 01 received origin=external donor_type=company donor=$ACME
record 5CG5000BAT 02 identified device_type=laptop label="$label" scope=alpha
record 5CG5000BAT 03 audited decision=reuse battery_percent=41
record 5CG5000BAT 04 repaired operation=battery result=failure
says 'yes yes' both_pages "$label" 5CG5000BAT '41% of original'
record 5CG5000BAT 05 repaired operation=battery result=success
says 'no no' both_pages "$label" 5CG5000BAT '% of original'
record 5CG5000BAT 06 upgraded component=battery_pack installed.component=battery_pack \
	installed.serial=BAT20250001 installed.health_percent=93
says 'yes yes' both_pages "$label" 5CG5000BAT '93% of original'

say "a hand-over that is marked as a hand-back has a warranty if nobody had the device before"
record 5CG5000BAT 07 refurbished_declared warranty_months=6
give 5CG5000BAT 08 to_owner=yes
says 'yes yes' both_pages "$label" 5CG5000BAT 'Sep[a-z]* 2025'

check_all
