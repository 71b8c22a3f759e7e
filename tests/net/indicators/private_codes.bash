# shellcheck shell=bash
# Histories of devices that the log knows only by private codes.

# event KIND DAY DEVICE FIELDS: prints an event. DEVICE and FIELDS are members of a JSON object.
event() { printf '{"kind": "%s", "date": "2025-%s", %s, %s}\n' "$@"; }
refurbish() { # MONTH DEVICE
	event received "$1-01" "$2" \
		'"origin": "external", "donor_type": "school", "device_type": "laptop"'
	event refurbished_declared "$1-05" "$2" '"warranty_months": "6"'
}
give() { # MONTH DEVICE
	local household='"recipient_type": "final_user", "public": "low_income", "department": "31"'
	event made_available "$1-20" "$2" "\"mode\": \"donation\", $household"
}
# histories MONTH COUNT: COUNT devices each with a private serial, maker or asset tag
histories() {
	local i device
	for ((i = 100; i < 100 + $2; i++)); do
		for device in "\"serial\": \"DEMOVPP$1$i\", \"maker\": \"HP\"" \
			"\"serial\": \"5CG$1${i}XY\", \"maker\": \"Zorglub\"" \
			"\"asset_tag\": \"CHERIF-$1$i\", \"scope\": \"alpha\""; do
			refurbish "$1" "$device"
			give "$1" "$device"
		done
	done
}
