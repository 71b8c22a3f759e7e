#!/usr/bin/env bash
# A receipt and its certificate have the devices of one donor, and hide no bad news.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/labels/forms.bash
. tests/net/device/network.bash
installed pdftotext || { say "missing: pdftotext"; exit 0; }
pdf=$WORK/receipt.pdf from=("donor=$DONOR" donor_type=local_authority)
# receipt FILTER OPTION...
receipt() {
	assert_json "$1" trac alpha receipt -o "$pdf" --json "${@:2}"
	link=$(jq -r .link "$WORK/out") reference=$(jq -r .receipt "$WORK/out")
}
page() { visit "$link?lang=en" | sed 's/<[^>]*>//g'; }
follows() { wait_for 30 "the page shows: $1" prints "$1" page; }
record() { exits 0 trac alpha record -q "$@" "${from[@]}"; }
proof() { rm -rf "$WORK/proof" && trac alpha certificate -o "$WORK/proof" --json "$@"; }
START_HUB=start_public_hub network alpha beta
wait_for 60 "alpha has the address" knows_pages alpha

say "an unrelated list is left out, and a device leaves with its donor"
arrive alpha 5CG1000AAA 02
record received serial=5CG2000BBB maker=HP asset_tag=PC-LABEGE-12 scope=$DONOR date=2026-03-02
record donation_announced count=2 announced=serial:5CG3000CCC date=2026-03-30
receipt '.arrived == 2 and .missing == 0' --donor $DONOR
first=$reference
exits 0 trac alpha edit alpha/0 donor=$OTHER_DONOR
follows "1 device was removed"
receipt ".new and .arrived == 1 and .link != \"$link\"" --donor $OTHER_DONOR

say "the certificate has the receipt's donor"
settle
refused 64 "is not for the donor" proof --receipt "$first" --donor $OTHER_DONOR
assert_json ".donor == \"$DONOR\" and .arrived == 1" proof --receipt "$first"
says PC-LABEGE-12 pdftotext "$WORK"/proof/*.pdf -

say "a missing device that comes from another donor, or under another number"
record donation_announced count=3 lot=L-2 date=2026-03-03 \
	announced=serial:5CG4000DDD,serial:5CG5000EEE,serial:5CG60550FF
arrive alpha 5CG4000DDD 04
receipt '.arrived == 1 and .missing == 2' --donor $DONOR
arrive_other beta 5CG5000EEE 05
arrive alpha 5CG6O550FF 05
wipe alpha 5CG4000DDD 06 success
settle
follows "1 device recorded as erased"
follows "2 devices announced, but not received"
follows "Your gift has arrived"
receipt '.arrived == 1 and .missing == 2' "$reference"
assert_json '.arrived == 1' proof --receipt "$reference" --donor $DONOR
cp "$WORK"/proof/*.pdf "$WORK/certificate.pdf"
assert_json '.pages == "same"' trac hub verify "$WORK/certificate.pdf" --json

say "a number that was not reached, and a loose disk whose wipe failed"
record donation_announced count=5 lot=L-3 date=2026-03-07
record received serial=5CG7000GGG maker=HP lot=L-3 date=2026-03-08
record medium_received medium.serial=WDX8000HHH medium.type=hdd date=2026-03-08
receipt '.arrived == 1 and .missing == 4 and .withdrawn == 0' --donor $DONOR
says "announced without a serial number" pdftotext -layout "$pdf" -
exits 0 trac alpha record data_erased medium.serial=WDX8000HHH medium.type=hdd level=clear \
	technique=overwrite tool=nwipe verification=no_verification result=failure
follows "4 more announced devices were missing"
follows "1 disk whose erasure failed Line 2"

say "two people have one name, which the font lacks"
enter_web alpha
name='محمد علي' laptop=(a.device_type=laptop a.origin=external)
for serial in 5CG9100JJJ 5CG9200KKK; do
	act received $serial "a.person=$name" a.donor_type=individual "${laptop[@]}"
done
says "Untick the devices that are not part of this gift." get "/receipt?act=$ACT"
assert_json '.arrived == 1' proof --act "$ACT" --pending
says "received: 2" trac alpha receipt --donor "$name" -o "$pdf"
! prints 'U+06' pdftotext "$pdf" - || fail "the receipt prints code points"

say "an organisation's action has its other gifts and its missing devices"
from=("donor=$OTHER_DONOR" donor_type=company)
record donation_announced count=1 announced=serial:5CG9500PPP
for serial in 5CG9300MMM 5CG9400NNN; do
	act received $serial 'a.person=Garage Exemple' "${from[@]/#/a.}" "${laptop[@]}"
done
assert_json '.arrived == 4 and .never_arrived == ["5CG9500PPP"]' proof --act "$ACT" --pending
