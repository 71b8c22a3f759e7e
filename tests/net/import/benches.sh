#!/usr/bin/env bash
# Files of wiping benches and donors that were once misread. No case may end in a false "erased".
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived already_gone
export TZ=Europe/Paris

make_authority
make_node workshop alpha --commune 31555
start alpha

# import ARGUMENT...: imports files of the current case. Status 65 means that something waits.
import() {
	(cd "$IN" && trac alpha import --json "$@") >"$WORK/import" 2>"$WORK/err" </dev/null ||
		[ $? = 65 ] || fail "import $*: $(cat "$WORK/err")"
}
imported() { assert_json "$1" cat "$WORK/import"; }
# device IDENTIFIER FILTER: exactly one device has the identifier, and it satisfies the jq filter
device() { assert_json ".devices | length == 1 and (.[0] | $2)" trac alpha show --json "$1"; }
erased() { device "$1" '.data == "erased"'; }
not_erased() { device "$1" '.data | type == "string" and . != "erased"'; }
WIPES='[.events[] | select(.kind == "data_erased" and .counted)]'
# waiting FILTER: the items of the current case in the review list satisfy the jq filter
waiting() {
	trac alpha review --json >"$WORK/review" || true
	assert_json "[.items[] | select(.file | contains(\"/${IN##*/}/\"))] | $1" cat "$WORK/review"
}
arrives() {
	exits 0 trac alpha record received "serial=$1" maker=HP origin=external donor_type=company \
		device_type=laptop "date=${2:-2026-11-20}"
}
leaves() {
	exits 0 trac alpha record made_available "serial=$1" maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31 "date=$2"
}
has_alarm() { device "$1" '.alarms | length > 0'; }

# --- a disk that was seen and not wiped still holds data ---

case_second_disk_not_wiped() {
	arrives 5CG8TSTA01
	import nwipe.log
	not_erased 5CG8TSTA01
	device 5CG8TSTA01 'any(.parts[]; .value == "WL1TSTA01" and .data != "erased")'
	leaves 5CG8TSTA01 2026-12-10
	has_alarm 5CG8TSTA01
}
case_second_disk_not_wiped_blancco() {
	arrives 5CG8TSTA02
	import report.xml
	not_erased 5CG8TSTA02
	# The level follows from the technique that the report names.
	sed 's/TSTA02/TSTA92/g; s/800-88 Clear/800-88 Purge/' "$IN/report.xml" >"$WORK/purge.xml"
	arrives 5CG8TSTA92
	import "$WORK/purge.xml"
	device 5CG8TSTA02 "$WIPES"'[0].body.level == "clear"'
	device 5CG8TSTA92 "$WIPES"'[0].body.level == "purge"'
}
case_failed_disk_without_serial() {
	arrives 5CG8TSTA05
	import nwipe.log
	not_erased 5CG8TSTA05
}
case_blancco_partition() {
	arrives 5CG8TSTL01
	import report.xml
	not_erased 5CG8TSTL01
	device 5CG8TSTL01 "$WIPES"' | map(.body.result) == ["partial"]'
}
case_disks_swapped() {
	import a.json b.json
	import nwipe.log
	not_erased 5CG8TSTF01
}

# --- bad news counts at once ---

case_verify_finds_data() {
	arrives 5CG8TSTC07
	import 1-wipe.log
	erased 5CG8TSTC07
	import 2-verify.log
	not_erased 5CG8TSTC07
}
case_blancco_list_same_day() {
	arrives 5CG8TSTM05 2026-10-20
	import --own-disks list.csv
	not_erased 5CG8TSTM05
	device 5CG8TSTM05 "$WIPES"' | map(.time[:10]) == ["2026-11-03", "2026-11-03"]'
}
case_back_on_the_bench() {
	arrives 5CG8TSTE05 2026-02-20
	import nwipe.log
	leaves 5CG8TSTE05 2026-03-10
	import inventory.json
	leaves 5CG8TSTE05 2026-12-10
	has_alarm 5CG8TSTE05
}

# --- ShredOS ---

case_shredos_stick() {
	import .
	erased 5CG8TSTS01
	device 5CG8TSTS01 "$WIPES"'[0] | .body.tool_version == "0.41" and (.attachments | length == 3)'
	waiting 'length == 0'
}
case_shredos_two_runs_joined() {
	import all.txt
	not_erased 5CG8TSTB03
	device 5CG8TSTB03 '[.parts[].value] == ["S3TSTB03"]'
	erased 5CG8TSTB04
	device 5CG8TSTB04 '[.parts[].value] == ["S4TSTB04"]'
}
case_nwipe_no_disk_found() {
	import nwipe_log.txt
	imported '.recorded == 0 and (.files[0].why | test("no disk.*RAID.*AHCI"))'
}

# --- an event states only what happened ---

case_failed_wipe_called_verified() {
	import nwipe.log
	device 5CG8TSTWR7 "$WIPES"' | length == 1 and (.[0].body | .result == "failure"
		and .verification == "no_verification" and .verified_percent == null
		and .verification_result == null)'
}
case_pdf_of_another_run() {
	local first second
	first=$(sha256sum "$IN"/*2026-12-01*.pdf) second=$(sha256sum "$IN"/*2026-12-02*.pdf)
	import .
	erased 5CG8TSTS02
	device 5CG8TSTS02 "$WIPES"' | sort_by(.time)
		| map([.attachments[] | select(.media_type == "application/pdf").sha256])
		== '"[[\"${first%% *}\"], [\"${second%% *}\"]]"
}
case_blancco_phone() {
	import iphone.xml
	erased 356938035643809
	device 356938035643809 '.type == "smartphone"'
	device 356938035643809 "$WIPES"'[0].body | .tool == "Blancco Mobile" and .technique != "overwrite"'
	says 'Locked: activation lock' trac alpha show 356938035643809
}

# --- lists and inventories ---

case_ocs_list_shifted() {
	import --map r.map --date 2026-12-01 export.csv
	imported '.recorded == 0 and .waiting == 2'
	waiting 'all(.why | test("wrong columns"))'
}
case_ocs_windows_disk_model() {
	import pc.xml
	import nwipe.log
	erased 5CG8TSTO01
	waiting 'length == 0'
}
case_intune_category() {
	import --map r.map --date 2026-12-01 devices.csv
	imported '.recorded == 2 and .waiting == 0'
	device 5CG8INTUN7 '.type == "laptop"' # by its model
}
case_mac_since_m2() {
	import --date 2026-12-01 mac.txt
	device HXJTST02QY '.type == "laptop"'
	assert_json '.notes == []' trac alpha show --json HXJTST02QY
}
case_mac_activation_lock() {
	says 'events: 2 newly recorded' trac alpha import --date 2026-12-01 "$IN/mac.txt"
	grep -q 'activation lock' "$WORK/err" || fail "the import does not warn of the lock"
	device FVFTST01Q6L4 '.locks == ["activation_lock"]'
	exits 0 trac alpha record unlocked serial=FVFTST01Q6L4 maker=Apple date=2026-12-02
	import --date 2026-12-03 mac.txt
	device FVFTST01Q6L4 '.locks == []'
}
case_chromebook_machine_info() {
	import --date 2026-12-01 cb01.txt
	imported '.recorded == 0 and (.files[0].why | test("Chromebook"))'
}

# --- readers pass on all storage ---

# receives SERIAL MAKER TYPE
receives() {
	exits 0 trac alpha record received "serial=$1" "maker=$2" origin=external \
		donor_type=company "device_type=$3" date=2026-11-20
}
# other_disk_remains SERIAL MAKER TYPE: a bench wipes one of the two disks that the inventory shows
other_disk_remains() {
	receives "$@"
	import --date 2026-11-30 inventory
	import bench.log
	imported '.recorded == 1 and .waiting == 0'
	device "$1" '.data == "to_erase"'
}
case_lshw_emmc() {
	other_disk_remains K1N0TST611 Asus laptop
	say "nwipe logs no serial number for the chip, but its wipe counts for the recorded one"
	sed 's/5CD8TST604/K1N0TST611/; s/\(manufacturer =\) HP/\1 Asus/' \
		"$IN/../emmc-laptop/nwipe.log" >"$WORK/emmc.log"
	import "$WORK/emmc.log"
	device K1N0TST611 '.data == "erased" and (.parts | length == 2)'
}
case_glpi_hotplug_disk() { other_disk_remains 7TST610 Dell desktop; }
case_lsblk_raid_volume() { other_disk_remains 7TST690 Dell desktop; }
case_mac_text_two_disks() { other_disk_remains C02TST616GG7 Apple desktop; }
case_smartctl_cannot_read() { other_disk_remains 5CD8TST615 HP laptop; }

# --- bad news needs no wipe ---

case_hidden_area_seen_later() {
	receives CZC8TST692 HP desktop
	import --date 2026-11-30 inventory
	import bench.log
	erased CZC8TST692
	import later.log
	imported '.waiting == 0 and (.not_wiped[0].why | test("hidden sectors"))'
	device CZC8TST692 '.data == "failed"'
}
case_nwipe_disk_not_opened() {
	arrives 5CG8TST602
	says 'could not open' trac alpha import "$IN/nwipe.log"
	device 5CG8TST602 '.data == "to_erase"'
}
case_nwipe_named_disk() {
	arrives 5CG8TST620
	arrives 5CG8TST621
	says 'command line' trac alpha import "$IN/named.log"
	exits 0 trac alpha import "$IN/all.log"
	if grep -q 'command line' "$WORK/out"; then fail "a complete log is called selective"; fi
	erased 5CG8TST620
}

# --- a clean wipe is not a failure ---

case_emmc_laptop() {
	arrives 5CD8TST604
	import nwipe.log
	erased 5CD8TST604
	say "the summary explains a successful wipe that does not count"
	arrives 5CD8TST605 2026-12-02
	sed 's/5CD8TST604/5CD8TST605/' "$IN/nwipe.log" >"$WORK/early.log"
	says 'Reason: the wipe is dated before' trac alpha import "$WORK/early.log"
	if grep -q "person's name" "$WORK/err"; then fail "the chip's model is taken for a name"; fi
}
case_shredos_verify_off() {
	arrives 5CG8TST622
	import nwipe.log
	erased 5CG8TST622
	says 'not verified' trac alpha show 5CG8TST622
	arrives 5CG8TST623
	sed -E 's/TST622/TST623/; s/\| [0-9:]{8} \|/| 00:00:05 |/' "$IN/nwipe.log" >"$WORK/fast.log"
	says 'Reason: the wipe is in doubt: faster' trac alpha import "$WORK/fast.log"
}
case_nwipe_retry_no_reason() {
	arrives 5CG8TST606
	says 'attempt 1/3' trac alpha import "$IN/nwipe.log"
	not_erased 5CG8TST606
}

# --- workbooks of any layout, and refusals that name the true cause ---

case_blancco_list_as_xlsx() {
	arrives 5CG8TST691
	import nwipe.log
	erased 5CG8TST691
	import blancco.xlsx
	device 5CG8TST691 '.data == "failed"'
	import .
	imported '.recorded == 0 and .waiting == 0'
}
case_xlsx_dates_from_1904() {
	import --map r.map don.xlsx
	assert_json '.devices[0].events[0] | .time[:10] == "2026-12-01"
		and .body.in_service_on == "2019-03-15"' trac alpha show --json \
		"$(jq -r '.entries[0].first' "$WORK/import")"
}
case_xlsx_other_layout() {
	import --map r.map --date 2026-12-01 export.xlsx
	device 5CG8TST683 '.state == "received"'
}
case_xls_that_is_html() {
	import --map r.map --date 2026-12-01 parc.xls
	device 5CG8TST682 '.type == "laptop"'
}
case_powershell_as_advised() {
	import --dry-run --map r.map --date 2026-12-01 pc.csv
	imported 'all(.columns[]; .why // "" | test("unknown") | not)'
	import --map r.map --date 2026-12-01 pc.csv
	device 7TST684 '.events[0].body.model == "Latitude 5490"'
}
case_hwinfo_as_list() { refused 65 'neither a list' trac alpha import "$IN/hwinfo.txt"; }
case_inxi_with_serials() {
	import inxi.txt
	imported '.files[0].why | test("inxi cannot be imported")'
}
case_killdisk_other_shape() {
	import report.xml
	imported '.files[0].why | test("KillDisk report has a layout")'
}

# --- a cell is judged by its column, and an optional one blocks no arrival ---

import_list() { import --map r.map --date 2026-12-01 "$@"; }
case_ditto_cells() {
	import_list don.csv
	for n in 1 2; do
		device "5CG8TST64$n" '.identifiers[0].scope == "HP" and .events[0].body.model == "ProBook 450 G5"'
	done
}
case_serial_with_a_mark() {
	import_list don.csv
	imported '.recorded == 1 and .waiting == 3'
}
case_memory_in_megabytes() {
	import_list parc.csv
	for n in 1 2 3 4; do
		device "5CG8TST63$n" ".events[0].body.memory_bytes == $((1 << (34 - n)))"
	done
}
# optional_cells ROWS TEXT: all rows arrive, and one warning has the text
optional_cells() {
	import_list --dry-run don.csv
	imported "[.doubts[].text | select(test(\"$2\"))] | length == 1"
	import_list don.csv
	imported ".recorded == $1 and .waiting == 0"
}
case_everyday_device_types() {
	{ cat "$IN/r.map" && printf 'device_type:%s=desktop\n' PC Ordinateur 'Client léger' \
		'Station de travail' Space-saving; } >"$WORK/types.map"
	printf 'device_type:%s=other\n' "Station d'accueil" Vidéoprojecteur >>"$WORK/types.map"
	import --map "$WORK/types.map" --date 2026-12-01 don.csv
	imported '.recorded == 8 and .waiting == 0'
}
case_purchase_date_unknown() { optional_cells 6 "cannot be read in column Date d'achat"; }

# Each case runs in a subshell, so that one failure does not hide the others.
failed=()
for IN in "$PWD"/tests/vectors/benches/*/; do
	IN=${IN%/}
	name=${IN##*/}
	say "$name"
	set +e
	(set -e; "case_${name//-/_}")
	status=$?
	set -e
	[ "$status" = 0 ] || failed+=("$name")
done
[ ${#failed[@]} = 0 ] || fail "${failed[*]}"
check_all
