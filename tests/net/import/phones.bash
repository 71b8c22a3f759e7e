# shellcheck shell=bash
# For the tests of phones. Source it after tests/net/lib.sh.

# imei NUMBER: prints a valid IMEI
imei() {
	local digits sum=0 i digit
	digits=$(printf '35693803%06d' "$1")
	for ((i = 0; i < 14; i++)); do
		digit=$((${digits:i:1} * (i % 2 + 1)))
		sum=$((sum + digit / 10 + digit % 10))
	done
	echo "$digits$(((10 - sum % 10) % 10))"
}

# entries NAME=VALUE...: prints these entries of a Blancco report
entries() {
	local pair
	for pair; do printf '<entry name="%s" type="string">%s</entry>' "${pair%%=*}" "${pair#*=}"; done
}

# blancco STATE TARGET NAME=VALUE...: prints a report of Blancco Mobile about a phone with an SD
# card. The pairs describe the phone. STANDARD and DAY may name the method and the day.
blancco() {
	local day=${DAY:-2025-03-10}
	cat <<-XML
		<?xml version="1.0" encoding="UTF-8"?>
		<root><report><blancco_data><description><document_log><log_entry><author>
		<product_name>Blancco 5 Mobile</product_name></author><date>${day}T09:40:00+0000</date>
		</log_entry></document_log></description><blancco_hardware_report>
		<entries name="system">$(entries "${@:3}")</entries><entries name="disks">
		<entries name="disk">$(entries "type=SD card" capacity=8000000000 serial=0x1a2b3c4d)</entries>
		<entries name="disk">$(entries "type=Internal memory" capacity=64000000000)</entries>
		</entries></blancco_hardware_report><blancco_erasure_report><entries name="erasures">
		<entries name="erasure">$(entries "end_time=$day 10:36:40" "state=$1" "id=$3" \
			"erasure_standard_name=${STANDARD:-Factory reset}")
		<entries name="target">$(entries "type=$2")</entries></entries></entries>
		</blancco_erasure_report></blancco_data></report></root>
	XML
}

# data_is NODE IDENTIFIER STATE: the identifier names one device, whose data are in that state
data_is() {
	assert_json "[.devices[] | select(any(.identifiers[]; .value == \"$2\")) | .data] == [\"$3\"]" \
		trac "$1" show --json "$2"
}
