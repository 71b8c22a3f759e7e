#!/usr/bin/env bash
# What the scan dialogue proposes follows from the life of the device, as other workshops know it,
# too; and nothing that was noted is lost.
# area: scan
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export XDG_STATE_HOME=$WORK/state

# scan NODE LINE...: runs the dialogue; its output is in $WORK/out
scan() {
	local node=$1
	shift
	printf '%s\n' "$@" | trac "$node" scan >"$WORK/out" 2>&1 || true
}
said() { grep -q -- "$1" "$WORK/out" || fail "not said: $1; but: $(tail -c 3000 "$WORK/out")"; }
unsaid() { ! grep -q -- "$1" "$WORK/out" || fail "said: $1; in: $(tail -c 3000 "$WORK/out")"; }
# record SERIAL KIND FIELD=VALUE...: an event of alpha about that computer of HP, a day after the
# one before
day=1
record() {
	local serial=$1 kind=$2
	shift 2
	day=$((day + 1))
	trac alpha record --quiet "$kind" "serial=$serial" maker=HP "date=2026-01-$(printf %02d "$day")" "$@"
}

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
make_node workshop beta --title 'Atelier Ariège' --commune 09122
start alpha
start beta

say "a broken computer with its data is not refurbished by Enter"
record 5CG8400AA3 received origin=external donor_type=company device_type=laptop
record 5CG8400AA3 identified device_type=laptop medium=S4EU1:ssd
record 5CG8400AA3 audited decision=reuse
scan alpha 5CG8400AA3 tested 3,7 '' quit
said 'tested, does not work: keyboard, battery'
said 'next step: repaired'
scan alpha 5CG8400AA3 refurbished_declared '<' quit
said 'found broken and not repaired: keyboard, battery'
said 'next step: repaired'
said "CAREFUL: never wiped"
said 'repeat your choice to override'
unsaid 'Record:'
# After both repairs and a test, its disk comes first.
scan alpha 5CG8400AA3 repaired '' success '' 5CG8400AA3 repaired '' success '' \
	5CG8400AA3 tested 0 5CG8400AA3 '<' '' quit
said 'repaired (keyboard, success)'
said 'repaired (battery, success)'
said 'tested, everything works'
said 'next step: data erased'
scan alpha 5CG8400AA3 '<' quit
said 'next step: data erased'

say "a computer that another workshop has was received from there"
wait_for 60 "beta holds all" field_is beta entries "$(field alpha entries)"
scan beta 5CG8400AA3 transfer_received '' '' quit
said 'at Atelier Garonne'
said 'next step: transfer received'
said 'Record: 5CG8400AA3, received (other workshop, laptop)'
trac beta show 5CG8400AA3 >"$WORK/out"
said 'at Atelier Ariège'
wait_for 60 "alpha confirms the shipment" trac alpha disputes --confirm 5CG8400AA3 --quiet

say "what is no answer: the same code again, the next device, a misread one"
scan alpha CZC6TST888 CZC6TST888 CZC6TST889 '' stocked shop '' quit
said 'already selected'
said 'Nothing was recorded for CZC6TST888'
said 'CZC6TST889: has not arrived here'
said 'Record: CZC6TST889, put in stock'
scan alpha "(CG_'ààQQ\"" '<' quit
said 'was read as 5CG8400AA3'
said 'LAPTOP HP, serial 5CG8400AA3'
scan alpha 5CG84OOAA3 '' '<' quit
said 'Did you mean device 5CG8400AA3?'
said 'LAPTOP HP, serial 5CG8400AA3'
assert_json '.items[0].row.serial == ["CZC6TST889"]' trac alpha review --json
for device in CZC6TST889 CZC6TST890; do
	record $device received origin=external donor_type=school
done

say "what was recorded by mistake is taken back"
size=$(field alpha own_size)
scan alpha CZC6TST889 lost lost loss '' CZC6TST890 stocked shop '' quit
scan alpha annuler 2 '' annuler 2 yes annuler '' quit     # of another session
said '1. .*CZC6TST890 (HP), put in stock'
said '2. .*CZC6TST889 (HP), lost'
said 'Undone: .*CZC6TST889.*, lost'
unsaid '[0-9]\. .*did not'                 # a correction is no mistake to choose
field_is alpha own_size $((size + 3)) || fail "not two events and a correction"
[ "$(grep -c 'CZC6TST889.*, lost' "$WORK/out")" = 5 ] || fail "offered again: $(cat "$WORK/out")"
trac alpha show CZC6TST889 >"$WORK/out"
said 'In stock at'

say "to which workshop: by number or title, and no name that nobody has"
scan alpha CZC6TST889 transfer_sent 'atelier ariege' possession '' quit
said '1.Atelier.Ariège'
said 'transfer sent (beta, possession)'
scan alpha CZC6TST890 transfer_sent 'atelier garonne' arieje 1 possession n quit
said 'you entered this workshop itself'
said 'Did you mean Atelier Ariège?'
said 'transfer sent (beta, possession)'

say "no choice is broken at the end of a line"
printf '%s\n' 5CG8400AA3 data_erased S4EU1 ssd '<' '<' '<' 0 '<' quit >"$WORK/lines"
LANGUAGE=fr NO_COLOR=1 script -qec "stty cols 100 rows 50 -echo; \
	$BIN/trac --home $WORK/alpha scan" /dev/null <"$WORK/lines" | tr -d '\r' >"$WORK/out"
said 'format.NVMe'
said "reçu d'un autre atelier"
unsaid '^  .*[, ][0-9][0-9]*$'           # a number without its words
unsaid '^  [^0-9:(]*, [0-9]'         # words without their number

say "at a terminal only a yes records, and at once"
# asked LINE...: a person at a terminal, who waits for each prompt; ^C is Ctrl-C
asked() {
	timeout 60 tests/lib/typist.py "$@" -- "$BIN/trac" --home "$WORK/alpha" scan >"$WORK/out"
}
# typed LINE...: the same, who says yes to whatever is to be recorded
typed() { AGREES=1 asked "$@"; }
size=$(field alpha own_size)
asked 5CG8300AAA HP '' stocked shop '' 5CG8300AAB HP received donor school '' laptop n quit
said 'Record: 5CG8300AAA, put in stock (shop)? (y/n)'
said 'Answer yes or no'
said 'Nothing was recorded for 5CG8300AAA'
said 'Nothing was recorded for 5CG8300AAB'
asked 5CG8300AAA HP stocked shop ^C || true
asked quit
unsaid 'not recorded yet'
field_is alpha own_size "$size" || fail "recorded without a yes"
asked 5CG8300AAA HP stocked storeroom '<' shop y y ^C || true
said 'recorded: 1 event'
field_is alpha own_size $((size + 1)) || fail "not recorded at once"

say "a pipe gets the questions and warnings of a terminal"
questions() { grep -o '^[A-Z][^?:]*[?:]' "$WORK/out"; }
answers=(5CG8300AZA HP received donor school '' laptop n 5CG8300AAA made_available made_available
	donation final_user low_income '' n
	5CG8300AAA data_erased data_erased - ssd overwrite nwipe full success n
	5CG8300AAA weee_handed_over weee_handed_over ecologic '' 2 n quit)
asked "${answers[@]}"
[ "$(grep -c '^Record: ' "$WORK/out")" = 4 ] || said 'four events'
questions >"$WORK/questions"
scan alpha "${answers[@]}"
diff "$WORK/questions" <(questions) || fail "the two dialogues differ"

asked PF0S7700 Lenovo identified laptop Lenovo 5CG8300AAA quit quit     # no model is called so
said 'Nothing was recorded for PF0S7700'
said 'serial 5CG8300AAA'

say "who gets it is asked for, and stays at the workshop"
record SCR8300AAA received origin=external donor_type=company device_type=screen
asked SCR8300AAA made_available 'solidarity sale' 20 '' low_income '' 'Mme Benali' y annuler '' quit
said 'Who receives the device? Type the name before you confirm'
said 'To Mme Benali'
said '1. .*SCR8300AAA, sold to Mme Benali'
trac alpha show SCR8300AAA --detail >"$WORK/out"
said 'solidarity sale'
unsaid 'Benali'

say "it is in one list, from which she is answered and forgotten"
if grep -rqai 'benali\|low.income' "$WORK/alpha/"{bench,private}; then fail "another file has it"; fi
trac alpha household SCR8300AAA >"$WORK/out"
said 'Benali'
trac alpha privacy person benali >"$WORK/out"
said 'SCR8300AAA.*Mme Benali'
trac alpha household SCR8300AAA person='Mme Ben Ali' >/dev/null
asked annuler '' quit
said 'SCR8300AAA, sold to Mme Ben Ali, 20.00'
trac alpha household SCR8300AAA --forget >/dev/null
asked annuler '' quit
said 'SCR8300AAA, sold'
unsaid 'Ben Ali'

say "a scanner that ends its codes with CR LF records nothing, however much it scans"
size=$(field alpha own_size)
codes=()
for i in {100..149}; do codes+=("5CG8777$i"$'\r' 5CG8300AAA$'\r'); done
asked "${codes[@]}" quit quit
said 'Nothing was recorded for 5CG8777149'
[ "$(grep -c 'serial 5CG8300AAA' "$WORK/out")" = 50 ] || fail "not each scan shows its device"
unsaid 'Record:'
field_is alpha own_size "$size" || fail "a scan recorded something"

say "what an older version left is asked about once"
left_by_scan alpha 5CG8300ALA 5CG8300ALB
trac alpha status >"$WORK/out" || true
said '2 events typed into trac scan'
asked 5CG8300AAA quit
said 'were entered in the last session'
said '2. 5CG8300ALB, put in stock'
said 'Answer yes or no'
field_is alpha own_size "$size" || fail "recorded without a yes"
asked y quit
said 'recorded: 2 events'
field_is alpha own_size $((size + 2)) || fail "what was left is not recorded"
left_by_scan alpha 5CG8300ALC
asked n quit
asked quit
unsaid 'in the last session'
field_is alpha own_size $((size + 2)) || fail "what was dropped is recorded"

say "Enter alone says nothing that only a person knows"
typed 5CG8300AAC HP received '' '' school '' '' laptop 5CG8300AAC tested '' 0 \
	5CG8300AAD '' received '' '' = '' = 5CG8300AAD tested '' = quit
said 'an answer is needed here'
said 'functions that do not work, or 0 if everything works'
unsaid 'Enter: company'
unsaid 'Enter: school'
said 'or = to repeat your previous answer .school'
said 'Record: 5CG8300AAC, received (donor, school, laptop)'
said 'Record: 5CG8300AAC, tested, everything works'
said 'Record: 5CG8300AAD, received (donor, school, laptop)'
said 'Record: 5CG8300AAD, tested, everything works'
[ "$(grep -c 'recorded: 1 event' "$WORK/out")" = 4 ] || fail "not four: $(cat "$WORK/out")"

say "how to leave is said, also to who types a command for the shell"
typed 'trac stock' 5CG8300AAC 'trac étiquette' fin exit
said 'quit to leave'
said 'Type quit to leave it, then run trac stock'
said 'then run trac étiquette'
unsaid 'New here'
typed 5CG8300AAC q fin

say "the wipe of a disk that is in no device is taken back as others are"
trac alpha record --quiet data_erased medium.serial=WDLOOSE991 medium.type=ssd level=purge \
	technique=block_erase tool=nwipe verification=full result=success
loose=alpha/$(($(field alpha own_size) - 1))
trac alpha show WDLOOSE991 >"$WORK/out"
said 'DISK WDLOOSE991, SSD: erased'
typed annuler 1 yes annuler '' quit
said '1. .*, disk WDLOOSE991, data erased'
said 'Undone: .*WDLOOSE991'
[ "$(grep -c '[0-9]\. .*WDLOOSE991' "$WORK/out")" = 1 ] || fail "offered again: $(cat "$WORK/out")"
for name in WDLOOSE991 "$loose"; do
	trac alpha show "$name" >"$WORK/out"
	unsaid 'SSD: erased'
	said '1 correction was made'
done

say "a number is the name of no maker"
typed 5CG8300AAE 1 quit quit
said '"1" is not a maker. Type a name such as HP, or - if you do not know it'

say "a wipe names its disk: one of several by its number, the only one if its serial is typed"
record 5CG8300AAF received origin=external donor_type=company device_type=laptop
record 5CG8300AAF identified device_type=laptop \
	medium='S4EUNX0M715:ssd:256GB:Samsung MZ7LN256,WD-WCC6Y4:hdd:1TB'
wiped=(overwrite nwipe full success)
typed 5CG8300AAF data_erased '' - 4 3 2 "${wiped[@]}" 5CG8300AAF 4 1 "${wiped[@]}" quit
said '1. Samsung MZ7LN256, S4EUNX0M715, 256 GB'
said '2. WD-WCC6Y4, 1 TB'
said 'this device has had several disks'
said '"4" is not in the list'
said 'type the serial number of the other disk'
said 'data erased (WD-WCC6Y4, hard disk'
said '2. WD-WCC6Y4, 1 TB, erased'
said 'data erased (S4EUNX0M715, SSD'
trac alpha show 5CG8300AAF >"$WORK/out"
said 'S4EUNX0M715: erased'
said 'WD-WCC6Y4: erased'
typed 5CG8400AA3 data_erased no '' '' "${wiped[@]}" quit
said "enter the disk's serial number"
said 'data erased (SSD'

say "Enter does not say which disk was wiped: an inventory that comes later believes it"
typed 5CG8300AHC HP data_erased 2 - '' 'hard disk' "${wiped[@]}" quit
said 'an answer is needed here'
trac alpha record --quiet identified serial=5CG8300AHC maker=HP device_type=laptop \
	medium=S4EUHC1:ssd:256GB,WD-WCCHC1:hdd:1TB
trac alpha show 5CG8300AHC >"$WORK/out"
said 'WD-WCCHC1: erased'
unsaid 'S4EUHC1: erased'

say "what was never tested, or whose wipe is in doubt, is not called refurbished by habit"
record 5CG8300AAG received origin=external donor_type=company device_type=laptop
record 5CG8300AAG identified device_type=laptop medium=S4EU7:ssd:256GB
typed 5CG8300AAG data_erased S4EU7 "${wiped[@]}" '' 5CG8300AAG refurbished_declared '<' quit
said "no test is recorded since the device's arrival"
said 'done but not recorded, repeat your choice'
said 'next step: tested'
typed 5CG8300AAG data_erased S4EU7 level=purge "${wiped[@]}" 5CG8300AAG made_available '<' \
	'' 5CG8300AAG made_available '<' \
	5CG8300AAG refurbished_declared refurbished_declared '' '' quit
[ "$(grep -c 'the wipe of the device.s disk is in doubt: ' "$WORK/out")" = 4 ] ||
	fail "$(cat "$WORK/out")"
said "the device's wipe is in doubt, so data may remain"
said 'despite this warning, repeat your choice'
said 'next step: data erased'
said 'Record: 5CG8300AAG, declared refurbished'

say "a wipe that failed is not told as done"
asked 5CG8300AAG data_erased S4EU7 "${wiped[@]:0:2}" oui non non n quit
said 'how was the wipe checked? Type 3 for full, or 2 for sampled'
said 'Record: 5CG8300AAG, ERASURE FAILED: data remain on the disk (S4EU7'
say "a failed wipe of one disk stays when another one is wiped"
record 5CG8300AAH received origin=external donor_type=company device_type=laptop
scan alpha 5CG8300AAH data_erased '' ssd overwrite nwipe full failure \
	5CG8300AAH data_erased WD-WX1234567 hdd overwrite nwipe full success quit
said '2. 5CG8300AAH, data erased'
[[ $(grep 'next step' "$WORK/out" | tail -n 1) = *'data erased' ]] || said 'the wipe that failed'
say "a disk is known in whatever form its serial is kept, and is no new device"
trac alpha record --quiet donation_announced donor_type=company count=2 date=2026-01-05 \
	announced=serial:5CG8300AAI:HP,serial:5CG8300AAK:HP
record 5CG8300AAI identified device_type=laptop medium=WX71A5512345:hdd
scan alpha WX71A5512345 quit
unsaid 'New here'
said 'LAPTOP HP, serial 5CG8300AAI'
unsaid 5CG8300AAK
[[ $(trac alpha search WX71A5512345) = *WX71A5512345*5CG8300AAI* ]] ||
	fail "not found: $(trac alpha search WX71A5512345 2>&1)"
typed 5CG8300AAG data_erased 5CG8300AAI quit quit # A device is no disk, but the next scan.
said 'Nothing more was recorded for 5CG8300AAG'

say "who announced a device is proposed when it comes"
trac alpha record --quiet donation_announced donor_type=local_authority donor=21310555400017 \
	count=1 announced=serial:5CG8300AAJ:HP date=2026-01-05
typed 5CG8300AAJ received '' '' '' '' laptop quit
said '21310555400017'
trac alpha show --detail 5CG8300AAJ >"$WORK/out"
[ "$(grep -c 'donor: 21310555400017' "$WORK/out")" = 2 ] || said 'the donor with the reception'

say "two computers never become one"
typed 'AAA1111, BBB2222' 'AAA1111 BBB2222' 'serial=AAA1111;BBB2222' 'S/N: 5CG 8300 ABD' \
	'AAA1111, BBB2222' HP identified serial=BBB2222 laptop '' '' \
	'WX1234567, WX1234568' - '' quit
[ "$(grep -c 'One device at a time' "$WORK/out")" = 3 ] || fail "two in one: $(cat "$WORK/out")"
said 'is not a maker'
said 'already has the serial number'
said 'contains several numbers'
trac alpha show 5CG8300ABD >"$WORK/out"
said 'LAPTOP HP, serial 5CG8300ABD'
typed 1S20L6S0M400PF12ABCD Lenovo identified laptop '' '' - '' quit
trac alpha show PF12ABCD >"$WORK/out"
said 'serial PF12ABCD'
for name in AAA1111 BBB2222; do
	! trac alpha show "$name" >"$WORK/out" 2>&1 || fail "known: $(cat "$WORK/out")"
done

say "the sticker of the donor finds its device, and no other"
typed 5CG8300ACA HP received 1 school mairie-31 MUR-0231 laptop \
	5CG8300ACB HP received 1 school mairie-31 'MUR-0232, MUR-0233' MUR-0232 laptop \
	MUR-0232 '' 5CG8300ACC HP étiquette=MUR-0234 = laptop \
	5CG8300ACD HP received 1 school mairie-31 étiquette=MUR-0235 laptop quit
said 'Donor.s inventory number.*(Enter: none)'
said 'contains several numbers'
said 'Record: 5CG8300ACA, received (donor, school, mairie-31, laptop), sticker MUR-0231'
said 'sticker MUR-0234'
asked 5CG8300ACE HP received 1 school mairie-31 MUR-0231 laptop y n MUR-0234 '<' '' quit
said 'confirm=foreign_asset_tag'
said 'LAPTOP HP, serial 5CG8300ACC'
for i in 1:A 2:B 4:C 5:D; do
	trac alpha show "MUR-023${i%:*}" >"$WORK/out"
	said "serial 5CG8300AC${i#*:}"
done

say "a reception that is entered late has the day on which the device came"
trac alpha record --quiet data_erased serial=5CG8300ADA maker=HP medium.serial=S4EUDA1 \
	medium.type=ssd level=clear technique=overwrite tool=nwipe verification=full \
	result=success date=2026-01-22
typed 5CG8300ADA received 1 school '' laptop '' quit
said 'Recorded here on 2026-01-22: data erased'
said 'When did it arrive? (Enter: 2026-01-22)'
typed 5CG8300ADA '<' quit
unsaid 'in doubt'
unsaid 'Enter: data erased'

say "the disk of another device is questioned, and a late wipe has its day"
trac alpha record --quiet received serial=5CG8300AWA maker=HP origin=external donor_type=school \
	device_type=laptop date=2026-01-10
trac alpha record --quiet identified serial=5CG8300AWA maker=HP device_type=laptop \
	medium=S4EUWA1:ssd:256GB date=2026-01-11
trac alpha record --quiet made_available serial=5CG8300AWA maker=HP mode=donation \
	recipient_type=final_user public=everyone department=31 date=2026-01-20
asked 5CG8300AWB HP data_erased 2 S4EUWA1 ssd "${wiped[@]}" y n quit
said 'the disk is recorded in another device'
said 'Record: 5CG8300AWB, data erased (S4EUWA1'
typed 5CG8300AWA data_erased 12/01/2026 S4EUWA1 "${wiped[@]}" quit
said 'On which day was it wiped?'
trac alpha alarms >"$WORK/out" || true
unsaid 5CG8300AWA
trac alpha show 5CG8300AWA >"$WORK/out"
said '^2026-01-12 .*data erased'

say "questions say what they mean"
typed 5CG8300AEA HP received 'other workshop' laptop \
	5CG8300AEB HP received donor school '' laptop \
	5CG8300AEA tested 0 5CG8300AEA data_erased - ssd "${wiped[@]}" \
	5CG8300AEA made_available solidarity_sale '' 80 '<' '<' '<' '<' '' quit
said '1.donor, 2.other.workshop'
said 'Record: 5CG8300AEA, received (other workshop, laptop)'
said 'Record: 5CG8300AEB, received (donor, school, laptop)'
said 'type a price, such as 80'
said 'next step: put in stock'              # nobody here knows who gave it

say "what is called refurbished is what trac show calls so"
typed 5CG8300AEC HP identified laptop '' '' - 5CG8300AEC data_erased data_erased - ssd \
	"${wiped[@]}" 5CG8300AEC tested tested 0 quit
said 'next step: received'
trac alpha show 5CG8300AEC >"$WORK/out"
said 'not yet (its donor is not recorded)'
typed 5CG8300AEC refurbished_declared received donor school '' '' \
	5CG8300AEC refurbished_declared '' '' quit
unsaid 'CAREFUL: not received yet.'         # The wipe has already confirmed that.
said 'Record: 5CG8300AEC, declared refurbished'
trac alpha show 5CG8300AEC >"$WORK/out"
said 'May be called "refurbished": yes'

say "a disk by itself is no computer"
typed WX12A3456789 '' 1 1 hdd "${wiped[@]}" WX12A3456789 '' WX12A3456788 '' = hdd full success quit
said '1.disk.on.its.own, 2.computer'
said 'Type 1 or 2'
said 'Record: data erased (WX12A3456789, hard disk'
said '(Enter: disk on its own)'
said 'Record: data erased (WX12A3456788, hard disk'
unsaid 'next step'
unsaid 'maker'
trac alpha show WX12A3456789 >"$WORK/out"
said 'DISK WX12A3456789, hard disk: erased'
typed 9VPABC12 'Western Digital' 1 medium_destroyed hdd shredding success \
	9VPABC13 - data_erased hdd '<' 9VPABC14 HP data_erased 2 - ssd "${wiped[@]}" quit
said 'Record: storage medium destroyed (9VPABC12'
said 'Record: 9VPABC14, data erased (SSD'
typed PF0S7701 Lenovo stocked shop quit
unsaid 'disk.on.its.own'

say "a known disk shows its state, and what can be recorded about it"
typed WX12A3456789 5 4 yes WX12A3456789 '' WX12A3456788 2 shredding success quit
said '  DISK WX12A3456789, hard disk: erased on'
said '1.data.erased, 2.storage.medium.destroyed, 3.storage.medium.received, 4.undo.a.mistake'
said '"5" is not in the list'
said 'Undone: .*WX12A3456789'
said 'Record: storage medium destroyed (WX12A3456788, hard disk, shredding'
trac alpha show WX12A3456788 >"$WORK/out"
said 'hard disk: destroyed'

say "a disk that came by itself is received, at once with others, and before its wipe of today"
typed WX12A3456701 '' 1 3 hdd company '' WX12A3456702 '' 1 hdd "${wiped[@]}" quit
said 'Record: storage medium received (WX12A3456701, hard disk, company)'
trac alpha stock >"$WORK/out"
said '1 loose disk with DATA ON IT'
said 'WX12A3456701'
typed WX12A3456702 3 school '' quit
trac alpha show WX12A3456702 >"$WORK/out"
said 'DISK WX12A3456702, hard disk: erased'
asked WX12A3456703 '<' WX12A3456704 WX12A3456705 + 3 hdd school lycee-31 LOT-9 y quit
said 'Record: 2 loose disks, received, school'
trac alpha stock --json >"$WORK/out"
said '"disk": "WX12A3456704"'

say "a scan chooses what was a mistake"
typed 5CG8300ABA HP stocked shop 5CG8300ABB HP stocked shop 5CG8300ABB lost lost loss \
	5CG8300ABC HP stocked shop quit
typed annuler 5CG8300ABA yes annuler 12 portable PF0S7799 5CG8300ABB 1 yes quit
said 'Was this a mistake?'
said 'Undone: .*5CG8300ABA.*, put in stock'
said 'Type a number from 1 to'
said 'PF0S7799: this workshop has no recent event to undo'
said 'Undone: .*5CG8300ABB.*, lost'
[ "$(grep -c '[0-9]\. .*5CG8300ABC' "$WORK/out")" = 2 ] || fail "not alone: $(cat "$WORK/out")"
unsaid 'New here'

typed '2UB72EA#ABF' HP stocked shop '' annuler '2ub72ea#abf' yes quit
said 'Undone: .*2UB72EA#ABF.*, put in stock'

say "a disk tells of itself before the computer that has it"
record 5CG8300AGA received origin=external donor_type=company device_type=laptop
record 5CG8300AGA identified device_type=laptop medium=S3YJNX0KTST01X:ssd,ZN15TS6Y:hdd
record 5CG8300AGA data_erased medium.serial=S3YJNX0KTST01X medium.type=ssd level=purge \
	technique=block_erase tool=nwipe verification=full result=success
scan alpha S3YJNX0KTST01X quit
grep -A 1 'DISK S3YJNX0KTST01X, SSD: erased on' "$WORK/out" | grep -q 'LAPTOP HP' ||
	said 'the disk, then its computer'

say "nobody is asked for the name of a private person"
typed 5CG8300AGB HP received donor individual laptop quit
unsaid 'SIRET'
said 'Record: 5CG8300AGB, received (donor, .*, laptop)'

say "a part of a known serial may be what is left of its label"
typed TST01X '' quit
said 'Did you mean device S3YJNX0KTST01X?'
said 'DISK S3YJNX0KTST01X, SSD: erased'
typed 300AGA '' '<' 300AG 5CG8300AGA '<' quit
said 'CAREFUL: 300AGA is only part of the known identifier 5CG8300AGA'
said 'CAREFUL: 300AG is part of several .*: 5CG8300AGB, 5CG8300AGA'
[ "$(grep -c 'LAPTOP HP, serial 5CG8300AGA' "$WORK/out")" = 2 ] || said 'the device, twice'

say "who only looks at a device declares nothing"
typed 5CG8300AGC HP received donor school '' laptop 5CG8300AGC data_erased - ssd "${wiped[@]}" \
	5CG8300AGC tested 0 quit
said 'next step: declared refurbished'
typed 5CG8300AGC '' '' '' '<' quit
unsaid 'Enter: declared refurbished'
unsaid 'Record:'
said 'Type the number or name of an event'
typed 5CG8300AGC refurbished_declared '' '' quit
said 'Record: 5CG8300AGC, declared refurbished'

say "who leaves out the SIRET of a donor is told what that costs"
typed 5CG8300AGD HP received donor local_authority '' laptop \
	5CG8300AGE HP received donor local_authority mairie-31 '' laptop quit
[ "$(grep -c 'without the SIRET of its donor, this device' "$WORK/out")" = 1 ] ||
	said 'once that no certificate counts it'

say "the next step of a device is typed as it is proposed"
typed tested 5CG8300AHA HP received donor school '' laptop identified '' '' '' '' '' \
	tested 0 quit
said 'First scan a device'
said 'For 5CG8300AHA:'
said 'Record: 5CG8300AHA, identified (laptop)'
said 'Record: 5CG8300AHA, tested, everything works'
! trac alpha show tested >"$WORK/out" 2>&1 || fail "a step is a device: $(cat "$WORK/out")"

say "what nobody has identified is identified before its test"
typed 5CG8300AHB HP stocked shop 5CG8300AHB tested tested laptop '' '' '' tested tested 0 quit
said 'First answer the next questions'
said 'Record: 5CG8300AHB, identified (laptop)'
said 'Record: 5CG8300AHB, tested, everything works'

say "an arrival that is noted already is asked about"
typed 5CG8300AGA received '<' quit
said 'CAREFUL: already here'
unsaid 'Record:'

say "of a device that is named, older mistakes are taken back, too"
typed annuler 5CG8300AAA yes quit
said 'Undone: .*5CG8300AAA.*, put in stock'

say "nothing more was noted only where something was"
typed 5CG8300AGA '<' CZC6TST887 '<' quit
said 'Nothing more was recorded for 5CG8300AGA'
said 'Nothing was recorded for CZC6TST887'

say "what happened to all devices that were scanned is said once"
for i in 1 2 3; do
	record "5CG8300BA$i" received origin=external donor_type=company device_type=laptop
done
record 5CG8300BA3 data_erased medium.serial=S4EUBA3 medium.type=ssd level=clear \
	technique=overwrite tool=nwipe verification=full result=success
size=$(field alpha own_size)
asked 5CG8300BA1 + '<' 5CG8300BA1 5CG8300BA2 5CG8300BA1 5CG8300BA3 tous stocked shop '' y quit
said 'First scan several devices'
said 'The next answers apply to all 3 devices'
said 'Record: 3 laptops, put away, shop? (y/n)'
said 'recorded: 3 events'
field_is alpha own_size $((size + 3)) || fail "not one event for each"
asked 5CG8300BA1 5CG8300BA2 5CG8300BA3 + made_available donation final_user everyone '' n quit
said 'skipped: 5CG8300BA1, never wiped'
said 'Record: laptop 5CG8300BA3, .*given'
field_is alpha own_size $((size + 3)) || fail "recorded without a yes"
asked annuler 1 yes annuler 0 '' quit
said '1. .*3 laptops, put away, shop'
said 'Undone: .*3 laptops'
said 'recorded: 3 events'
field_is alpha own_size $((size + 6)) || fail "not the whole act"
[ "$(grep -c '3 laptops' "$WORK/out")" = 3 ] || fail "offered again: $(cat "$WORK/out")"
asked 5CG8300BA1 5CG8300BA2 + stocked place=external_store y quit
said 'Record: 2 laptops, put away, external store'
trac alpha show --json 5CG8300BA2 | grep -q external_store || fail "another place than was shown"

say "a typed date holds for all devices, and tells two events of a pipe apart"
asked 5CG8300BA1 5CG8300BA2 + date=2026-12-01 stocked place=shop y quit
scan alpha 5CG8300BA2 date=2026-12-02 stocked shop '' \
	5CG8300BA2 date=2026-12-03 stocked shop '' quit
assert_json '[.devices[0].events[].time[:10] | select(startswith("2026-12"))]
	== ["2026-12-01", "2026-12-02", "2026-12-03"]' trac alpha show 5CG8300BA2 --json

say "the total weight is given in kilograms, with a unit, or not at all"
for i in 1 2 3 4 5; do
	trac alpha record --quiet received "serial=3CQ8300EA$i" maker=HP origin=external \
		donor_type=company device_type=screen
done
weighs() {
	assert_json ".devices[0] | .state == \"weee\" and .events[-1].body.weight_grams == $2" \
		trac alpha show "3CQ8300EA$1" --json
}
asked 3CQ8300EA1 3CQ8300EA2 + weee_handed_over ecologic '' 7 y quit
said '7.\{1,2\}kg in all'
weighs 1 3500
weighs 2 3500
typed 3CQ8300EA3 weee_handed_over ecologic '' 2 3CQ8300EA4 weee_handed_over ecologic '' '' quit
weighs 3 2000
weighs 4 null
# Without its unit, the weight of a phone in grams would be taken for kilograms.
scan alpha 3CQ8300EA5 weee_handed_over ecologic '' 180 '180 g' '' quit
weighs 5 180

say "papers are made from the act, with the warranty that was declared"
act() {
	/usr/bin/python3 -c 'import sqlite3, sys
print(*sqlite3.connect(f"file:{sys.argv[1]}?mode=ro", uri=True).execute(
    "SELECT id FROM actions WHERE kind = ? ORDER BY seq DESC", sys.argv[2:]).fetchone())' \
		"$WORK/alpha/bench/private.db" "$1"
}
trac alpha proof --act "$(act disk_received)" --out "$WORK/proof" --here --pending --json >"$WORK/out"
said '"disks": 2'
typed 5CG8300BA3 tested 0 5CG8300BA3 refurbished_declared 12 \
	5CG8300BA3 made_available donation final_user everyone '' quit
trac alpha delivery --act "$(act given)" --pdf "$WORK/note.pdf" >"$WORK/out" 2>&1
pdftotext -layout "$WORK/note.pdf" "$WORK/out"
said '5CG8300BA3.*12 months'
check_all
