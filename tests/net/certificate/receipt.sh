#!/usr/bin/env bash
# A receipt names missing devices, and has a secret link only if a hub serves its page.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
installed pdftotext || { say "missing: pdftotext"; exit 0; }
pdf=$WORK/receipt.pdf
receipt() { trac "$1" receipt -o "$pdf" --json "${@:2}"; }
page() { visit "$link?lang=en" | sed 's/<[^>]*>//g'; }
follows() { wait_for 30 "the page shows: $1" prints "$1" page; }

say "a standalone workshop"
exits 0 trac solo init standalone --name solo --commune 31555
start solo
refused 1 "nothing to put on a receipt" trac solo receipt --donor $DONOR -o "$pdf"
exits 0 trac solo record donation_announced donor=$DONOR donor_type=local_authority count=2 \
	announced=serial:5CG1000AAA,serial:5CG7777ZZZ date=2026-03-01
arrive solo 5CG1000AAA 02
tell solo 5CG2000BUY 02 received donor=$DONOR donor_type=local_authority acquired=purchase
assert_json '.new and .link == null and .arrived == 1 and .missing == 1' receipt solo --donor $DONOR
says "Line 2: 5CG7777ZZZ" pdftotext "$pdf" -
! grep -w -e sell -e Scan "$WORK/out" || fail "the receipt offers a sale or a code"
assert_json .receipt trac solo verify "$pdf" --json
LC_ALL=C sed '1s/PDF-1/PDF-2/' "$pdf" >"$WORK/changed.pdf"
refused 2 "was changed" trac solo verify "$WORK/changed.pdf"
refused 1 "is not a receipt" trac solo receipt solo/0 -o "$pdf"
refused 64 "is not a day" trac solo receipt --donor $DONOR --date soon -o "$pdf"

say "a late arrival stays on its receipt, and a large gift gets two"
arrive solo 5CG7777ZZZ 03
assert_json '(.new | not) and .arrived == 2 and .missing == 0' receipt solo --donor $DONOR
jq -nc --arg donor $OTHER_DONOR 'range(1001; 1515) | {kind: "received", serial: "5CG9\(.)XY",
	maker: "HP", donor_type: "company", $donor}' | trac solo record --quiet -
assert_json '.arrived == 512 and .left == 2' receipt solo --donor $OTHER_DONOR
valid_pdf "$pdf"
assert_json '.new and .arrived == 2 and .left == 0' receipt solo --donor $OTHER_DONOR

say "a workshop with a hub"
START_HUB=start_public_hub network alpha
wait_for 60 "alpha has the address" knows_pages alpha
for serial in 5CG4000DDD 5CG2000BBB; do arrive alpha $serial 02; done
exits 0 trac alpha record medium_received medium.serial=WDX3000CCC medium.type=hdd donor=$DONOR \
	donor_type=local_authority date=2026-03-02
assert_json '.arrived == 2 and .disks == 1' receipt alpha --donor $DONOR
link=$(jq -r .link "$WORK/out") reference=$(jq -r .receipt "$WORK/out") code=${link##*/}
follows "2 laptops and 1 disk"
assert_json ".link == \"$link\"" receipt alpha "$reference"
! grep -rlF -e "$code" -e "${code//-/}" "$WORK"/{alpha,hub} || fail "a node has stored the code"
says "Merci" visit --fail "$PUBLIC_PAGES/don/alpha/${code,,}"

say "bad news"
give alpha 5CG4000DDD 04
follows "1 device left without a proved erasure"
exits 0 trac alpha undo alpha/1
follows "1 device was removed from this receipt"
assert_json '.arrived == 1 and .disks == 1' \
	trac alpha certificate --receipt "$reference" -o "$WORK/proof" --json
assert_json '.pages == "same" and .attestation.state != "none"' \
	trac hub verify "$WORK"/proof/*.pdf --json
exits 0 trac alpha undo "$reference"
follows "has closed this page"
assert_json ".new and .link != \"$link\"" receipt alpha --donor $DONOR

say "after joining, a reprint has the link"
exits 0 trac solo init workshop --authority "$VKEY" --peer "$JOIN" --name lac --yes
exits 0 trac solo member request -o "$WORK/request"
exits 0 trac authority member admit "$WORK/request"
wait_for 60 "it has the address" knows_pages solo
assert_json '.new | not' receipt solo --donor $DONOR
link=$(jq -r .link "$WORK/out")
follows "2 announced"

say "wrong codes get one answer, and are limited"
for path in "hub/$code" alpha/0000-0000-0000-0000 alpha/x%00 ''; do
	says "pas encore disponible" visit "$PAGES/don/$path"
done
says 429 curl -s -o /dev/null -w '%{http_code}\n' \
	"$PUBLIC_PAGES/don/alpha/0000-0000-0000-[1000-1200]"
check_all
