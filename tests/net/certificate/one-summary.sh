#!/usr/bin/env bash
# The certificate's headline, its bars and the donor's page show the same numbers, also after the
# rarer steps.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received

DONOR=21310555400017
# event KIND SERIAL MONTH-DAY FIELD=VALUE...
event() { exits 0 trac alpha record -q "$1" serial="$2" maker=HP date="2026-$3" "${@:4}"; }
FROM=(donor="$DONOR" donor_type=local_authority device_type=laptop)
TO=(recipient_type=final_user public=low_income department=31)
wipe() {
	event data_erased "$1" "$2" medium.serial="WD$1" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full result=success
}
make_ready() {
	event received "$1" 01-05 "${FROM[@]}"
	wipe "$1" 01-06
	event refurbished_declared "$1" 01-07
}
# has TEXT FILE: ignores line breaks and repeated spaces
has() { [[ $(tr -s ' \n\t' ' ' <"$WORK/$2") = *"$1"* ]] || fail "no \"$1\" in: $(<"$WORK/$2")"; }
# certifies FILTER: makes the certificate and reads the donor's page
certifies() {
	wait_for 20 "the log is signed" field_is alpha unpublished 0
	assert_json "$1" trac alpha certificate --donor $DONOR --year 2026 -o "$WORK/proof" --json
	pdftotext -raw "$WORK"/proof/*.pdf "$WORK/text"
	curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site/donors/$DONOR?year=2026" |
		sed 's/<[^>]*>/ /g' >"$WORK/page"
	has "or ready $(jq .used "$WORK/out") " page
	has "Arrivals for 2026 $(jq -r '"\(.arrived) \(.announced)"' "$WORK/out") announced" page
}
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
enter_web alpha

say "an announced device that is refused at the door has arrived"
for serial in 5CG1111AAA 8CC2222BBB 5CG3333CCC; do
	event donation_announced $serial 01-02 "${FROM[@]}" count=1
done
make_ready 5CG1111AAA
event intake_refused 8CC2222BBB 01-05 reason=too_old sent_back=yes
certifies '.announced == 3 and .arrived == 2 and .never_arrived == ["5CG3333CCC"]'
has "2 devices arrived of 3 announced" text
has "Refused at intake 1" text

say "a ready device that is wiped again stays in a black bar, and an unwiped one is in none"
wipe 5CG1111AAA 01-08
event received 5CG3333CCC 01-08 "${FROM[@]}"
event stocked 5CG3333CCC 01-09 place=shop
certifies '.used == 1'
has "Ready, at the workshop 1 In progress at the workshop 1" text

say "a lent device that is stolen is not in use"
event made_available 5CG1111AAA 01-15 mode=loan "${TO[@]}"
certifies '.used == 1'
event lost 5CG1111AAA 02-20 nature=theft
certifies '.used == 0 and .lost == ["5CG1111AAA"]'
has "Reported lost or stolen 1" text
has "lost or stolen, February 2026" text

# agrees HAND-OVERS KILOGRAMS: the indicators, which the report prints, and the certificate
agrees() {
	assert_json "[.figures[].numerator] | add == $1" trac alpha indicators I03t --json
	assert_json ".figures[0].numerator / 1000 | round == $2" trac alpha indicators I20 --json
	certifies ".handed_over == $1"
	has "About $2 kg of CO2e avoided" text
	has "replaces a new purchase" text
}
say "a loan of three days is a hand-over, but earns no CO2e"
make_ready 5CG4444DDD
event made_available 5CG4444DDD 03-02 mode=loan "${TO[@]}"
agrees 2 110
event returned 5CG4444DDD 03-05 reason=loan_ended
agrees 2 55
has "2 devices have reached a user" text

say "the next hand-over of that device earns it, once"
event made_available 5CG4444DDD 03-20 mode=loan "${TO[@]}"
event returned 5CG4444DDD 06-05 reason=loan_ended
agrees 2 110
event made_available 5CG4444DDD 07-01 mode=donation "${TO[@]}"
agrees 2 110

say "a phone is listed as locked until its donor releases it"
event received F2LX5555EEE 07-02 donor="$DONOR" donor_type=local_authority device_type=smartphone
event reset F2LX5555EEE 07-03 result=success
event locked F2LX5555EEE 07-04 lock=mdm
certifies '.arrived == 5'
has "1 locked, which only the donor can release F2LX5555EEE" text
assert_json '.pages == "same"' trac alpha verify "$WORK"/proof/*.pdf --json
event unlocked F2LX5555EEE 07-05 lock=mdm
certifies '.arrived == 5'
! grep -q locked "$WORK/text" || fail "the phone is still listed as locked"

say "the tool of its reset is a message, and not the stored word"
curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site/device/F2LX5555EEE" >"$WORK/page"
has "tool: device settings" page
