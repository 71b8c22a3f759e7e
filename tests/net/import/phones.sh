#!/usr/bin/env bash
# An IMEI identifies a phone, and the wipe of one phone never counts for another.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/import/phones.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
printf 'kind=received\ndonor_type=company\n' >"$WORK/map"
import_list() { trac alpha import --map "$WORK/map" --date "${DAY:-2025-03-03}" "$@" </dev/null; }
report() {
	blancco "$@" >"$WORK/report.xml"
	trac alpha import "$WORK/report.xml" </dev/null
}
accept_all() {
	local number
	for number in $(trac alpha review --json | jq '.items[].number'); do
		trac alpha review -q --accept "$number" </dev/null
	done
}
in_stock() { assert_json ".devices | length == $1" trac alpha stock --json; }

say "IMEIs are read wherever people put them"
cat >"$WORK/list.csv" <<EOF
N° de série;IMEI;Brand;Type;iCloud;MDM
0123456789ABCDEF;$(imei 1);Wiko;Portable;OFF;
0123456789ABCDEF;$(imei 2);Wiko;Smartphones;;
unknown;$(imei 3) / $(imei 4);Samsung;GSM;non;non
$(imei 5);;Apple;iPhone;ON;oui
*F4GTST806N72*;356938035700105;Apple;iPhone;peut-être;
étiquette arrachée;$(imei 7);Apple;iPhone;;
EOF
says "recorded: 6," import_list --sensitivity personal_data --donor 21310395500018 "$WORK/list.csv"
for text in 'column IMEI: 1' 'column iCloud: 1' 'locked: 1'; do
	grep -q "$text" "$WORK"/{out,err} || fail "the summary lacks: $text"
done
assert_json '[.devices[].type] == [range(6) | "smartphone"]' trac alpha stock --json
says "$(imei 3)" trac alpha show --detail "$(imei 4)"
data_is alpha F4GTST806N72 unknown
assert_json '.devices[0].locks == ["mdm", "activation_lock"]' trac alpha show --json "$(imei 5)"

say "a reset is one field, and a repeated import changes nothing"
trac alpha record -q unlocked "imei=$(imei 5)" date=2025-03-04
{
	echo 'IMEI;Réinitialisé;Date'
	printf '%s;%s;05/03/2025\n' "$(imei 1)" oui "$(imei 2)" non "$(imei 4)" échec "$(imei 5)" x
} >"$WORK/resets.csv"
says "not wiped or reset yet: 1" trac alpha import "$WORK/resets.csv" </dev/null
DAY=2025-03-08 says "already received on another day" import_list --donor 21310395500018 "$WORK/list.csv"
data_is alpha "$(imei 1)" below_level
data_is alpha "$(imei 5)" erased
data_is alpha "$(imei 2)" unknown
data_is alpha "$(imei 3)" failed
assert_json '.devices[0].locks == []' trac alpha show --json "$(imei 5)"
says "reset it" trac alpha show "$(imei 2)"

say "a phone has one storage, and its SD card is not that storage"
says "memory card" report Successful "Internal memory" "imei=$(imei 4)" serial=R58TST804AB \
	manufacturer=Samsung
data_is alpha "$(imei 3)" below_level
report Successful "SD card" "imei=$(imei 2)" mdm_status=Locked >/dev/null 2>&1
data_is alpha "$(imei 2)" to_erase
assert_json '.devices[0].locks == ["mdm"]' trac alpha show --json "$(imei 2)"
trac alpha record -q data_erased "imei=$(imei 2)" medium.type=emmc "medium.serial=IMEI:$(imei 2)" \
	technique=factory_reset result=success date=2025-03-11
data_is alpha "$(imei 2)" below_level
in_stock 6

say "only the destruction of a key purges a phone"
purge_is() {
	assert_json "[.devices[].verdicts[] | select(.rule == \"donor_erasure\").verdict] == [\"$2\"]" \
		trac alpha show --json "$(imei "$1")"
}
purge_is 1 false
purge_is 5 true
STANDARD="Cryptographic erasure" report Successful device "imei=$(imei 1)" >/dev/null
purge_is 1 true
data_is alpha "$(imei 1)" erased

say "the certificate has the IMEIs of a phone with a serial number"
trac alpha certificate --donor 21310395500018 --year 2025 --here -o "$WORK/papers" \
	</dev/null >/dev/null
says "$(imei 4)" pdftotext "$WORK"/papers/*.pdf -

say "phones with one serial number wait, and stay apart"
printf 'N° de série;IMEI;Marque;Type\n' >"$WORK/twins.csv"
printf 'LGC55501;%s;Logicom;Smartphone\n' "$(imei 11)" "$(imei 12)" >>"$WORK/twins.csv"
refused 65 "also belongs to a phone" import_list "$WORK/twins.csv"
trac alpha record -q reset LGC55501 result=success date=2025-03-05
sed "s/$(imei 11)/$(imei 13)/; \$d" "$WORK/twins.csv" >"$WORK/third.csv"
refused 65 "also belongs to a phone" import_list "$WORK/third.csv"
accept_all
in_stock 9
assert_json "any(.devices[]; .device == \"$(imei 12)\")" trac alpha stock --json
data_is alpha "$(imei 11)" erased
data_is alpha "$(imei 12)" unknown
twin() { report "$1" device "imei=$(imei "$2")" serial=LGC55501 manufacturer=Logicom; }
says "Reset the device again" twin Failed 12
DAY=2025-03-11 exits 0 twin Successful 13
DAY=2025-03-12 exits 65 twin Successful 14
grep -q "also belongs to a phone" "$WORK/out" || fail "no reason is given: $(cat "$WORK/out")"
data_is alpha "$(imei 12)" failed
data_is alpha "$(imei 13)" erased
accept_all
assert_json '[.phones[].data] | sort == ["erased", "erased", "erased", "failed"]' \
	trac alpha reassess --json

say "the stock identifies announced phones as trac show does"
announce() {
	trac alpha record -q donation_announced "serial=$1" "imei=$(imei "$2")" maker=Logicom \
		count=1 donor_type=company date=2025-03-01 </dev/null
}
arrive() {
	trac alpha record -q received "${@:2}" "imei=$(imei "$1")" maker=Logicom \
		device_type=smartphone donor_type=company date=2025-03-03 </dev/null
}
stock_is() {
	data_is alpha "$(imei "$1")" "$2"
	assert_json "[.devices[] | select(.device == \"$3\").data] == [\"$2\"]" trac alpha stock --json
}
announce LGC66601 21
announce LGC77701 23
arrive 21 serial=LGC66601
arrive 23
announce LGC66601 22
report Successful device serial=LGC66601 manufacturer=Logicom >/dev/null
report Successful device serial=LGC77701 manufacturer=Logicom >/dev/null
stock_is 21 unknown "$(imei 21)"
stock_is 23 erased LGC77701
assert_json "all(.devices[]; .device != \"$(imei 22)\")" trac alpha stock --json

say "both follow when an announcement is undone"
for number in 22 23; do
	id=$(trac alpha show --json "$(imei "$number")" |
		jq -r '.devices[].events[] | select(.kind == "donation_announced").id')
	trac alpha record -q corrected reason=did_not_occur target="$id" </dev/null
done
stock_is 21 erased LGC66601
stock_is 23 unknown "$(imei 23)"

say "a delivery note has the IMEI"
trac alpha delivery --pdf "$WORK/note.pdf" F4GTST806N72 R58TST804AB </dev/null >/dev/null
says "$(imei 4)" pdftotext "$WORK/note.pdf" -

say "a sale abroad"
trac alpha record -q made_available "imei=$(imei 13)" mode=market_sale price_cents=8000 \
	recipient_type=final_user public=not_known department=étranger
says "department: 99" trac alpha household "$(imei 13)"
check_all
