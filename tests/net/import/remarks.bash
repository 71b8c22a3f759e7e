# shellcheck shell=bash
# Helpers for the tests of Blancco's remarks at the node "shop". Source it after lib.sh.
. tests/net/erasure/reports.bash
. tests/net/import/phones.bash

# remark_report SERIAL CHASSIS REMARK...: writes $WORK/SERIAL.xml. The computer has successfully
# wiped one disk for each remark, which may be empty.
remark_report() {
	local remark disk disks='' wipes='' count=0
	for remark in "${@:3}"; do
		count=$((count + 1))
		disk=$(entries type=disk "model=SSD PM981" "serial=S$count$1" \
			"interface_type=${INTERFACE:-NVMe}" capacity=256060514304)
		disks+="<entries name=\"disk\">$disk</entries>"
		wipes+="<entries name=\"erasure\"><entries name=\"target\">$disk</entries>$(
			entries state=Successful "exception_message=$remark" firmware_rounds=1 \
				"erasure_standard_name=NIST 800-88 Purge" \
				end_time=2026-03-02T12:00:00+0100)</entries>"
	done
	cat >"$WORK/$1.xml" <<-XML
		<root><report><blancco_data><blancco_erasure_report>
		<entries name="erasures">$wipes</entries></blancco_erasure_report>
		<blancco_hardware_report><entries name="system">
		$(entries manufacturer=HP "serial=$1" "chassis_type=$2")</entries>
		<entries name="disks">$disks</entries></blancco_hardware_report>
		</blancco_data></report></root>
	XML
}

# laptop SERIAL REMARK...: a laptop arrives, and writes its report
laptop() {
	arrives "$1" laptop
	remark_report "$1" Notebook "${@:2}"
}

# import STATUS SERIAL...: imports the reports of these computers
import() {
	local names=("${@:2}")
	names=("${names[@]/#/$WORK/}")
	exits "$1" trac shop import "${names[@]/%/.xml}" </dev/null
}

# item SERIAL: prints the number of the first waiting item about that computer
item() { trac shop review --json | jq "first(.items[] | select(.what | contains(\"$1\"))).number"; }
waits() { assert_json ".waiting == $1" trac shop review --json; }

# withdraw: runs the command that the last answer has suggested
withdraw() { exits 0 trac shop undo "$(sed -n 's/^trac undo //p' "$WORK/answer")"; }
# answer ITEM FIELD...: accepts the item
answer() {
	exits 0 trac shop review --accept "$@"
	cat "$WORK"/{out,err} >"$WORK/answer"
}

# results_are SERIAL RESULTS: the valid wipes of the computer have these results, as a JSON list
results_are() {
	assert_json "[.devices[0].events[] | select(.kind == \"data_erased\" and .notes == []) |
		.body.result] == $2" trac shop show "$1" --json
}
