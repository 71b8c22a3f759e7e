#!/usr/bin/env bash
# These second steps change what /verify reads. tests/net/walk/laws.sh covers the others.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash
make_standalone alpha

# Each story has a device and a lot of its own.
stories=0
story() {
	say "$1"
	stories=$((stories + 1))
	serial=5CG$((2000 + stories))AAA lot=L-$stories
}
# event DAY KIND FIELD=VALUE...
event() {
	trac alpha record -q "$2" serial="$serial" maker=HP date="2026-03-$1" "${@:3}" \
		2>"$WORK/err" || fail "$2: $(<"$WORK/err")"
}
arrive() {
	event "$1" received donor=$DONOR donor_type=local_authority device_type=laptop \
		lot="$lot" "${@:2}"
}
wipe() {
	event "$1" data_erased medium.serial="WD$serial" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result="$2" \
		result="$2"
}
give() {
	event "$1" made_available mode="${2:-donation}" recipient_type=final_user public=everyone \
		department=31
}
# certifies SUMMARY: compares the line that /verify reads, without its number of claims
certifies() {
	wait_for 20 "the log is signed" is_signed alpha
	rm -rf "$WORK/proof"
	trac alpha certificate --lot "$lot" --out "$WORK/proof" >/dev/null
	local said
	said=$(sed -n 's/^% reports \(.*\) claimed=[0-9]*/\1/p' "$WORK"/proof/*.pdf)
	[ "$said" = "$1" ] || fail "the certificate reports $said, not $1"
}
is_in_stock() {
	json_matches "any(.devices[]; .device == \"$serial\")" trac alpha stock --json --lot "$lot"
}
number() { trac alpha indicators "$1" --json | jq -r '.figures[0] | .numerator // .value // 0'; }
# counts INDICATOR NUMBER
counts() { [ "$(number "$1")" = "$2" ] || fail "$1 is $(number "$1"), not $2"; }

story "a device is ready from its declaration until it is changed or leaves"
arrive 02
wipe 03 success
event 04 stocked place=storeroom
certifies "devices=1 reused=0"
counts I28 0
event 05 refurbished_declared
event 06 tested results=keyboard:success grid=standard grid_version=1 functions_expected=1
certifies "devices=1 reused=1"
counts I28 1
give 07
event 08 returned reason=delivery_error
certifies "devices=1 reused=0"
counts I28 0

story "a refused device is no longer judged once the donor has taken it back"
arrive 02
event 03 intake_refused reason=too_old
event 04 intake_refused reason=too_old sent_back=yes
certifies "devices=1 reused=0"
! is_in_stock || fail "the device is still in stock"

story "a device that is reported missing has not arrived"
for announced in "$serial" 5CG7777ZZZ; do
	trac alpha record -q donation_announced donor=$DONOR donor_type=local_authority count=1 \
		announced.kind=serial announced.value="$announced" lot="$lot" date=2026-03-01
done
arrive 02
wipe 03 success
certifies "devices=1 reused=0 absent=1"
serial=5CG7777ZZZ arrive 04 discrepancy=missing
certifies "devices=1 reused=0 absent=1"
