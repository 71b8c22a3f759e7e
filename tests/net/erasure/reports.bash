# shellcheck shell=bash
# Helpers for the tests that import wipe reports into the node "shop". Source it after lib.sh.
export TZ=UTC

# wipe_log FILE TIME CHASSIS HOST DISK:OUTCOME[:BUS]...: writes a log of nwipe whose run ends at
# TIME (2026/03/02 12:00). An outcome is good, failed or skipped. $METHOD overrides the method.
wipe_log() {
	local file=$WORK/$1 start="[${2% *} 00:30:00]" end="[$2:00]" names=(sd{a..f}) n=0
	local disk serial outcome bus name bad runs='' errors='' states=''
	mkdir -p "${file%/*}"
	{
		echo "$start    info: nwipe 0.36"
		for disk in "${@:5}"; do
			IFS=: read -r serial outcome bus <<<"$disk"
			name=${names[n++]}
			echo "$start  notice: Found /dev/$name, ${bus:-ATA}, ST500LM021, 500 GB, S/N=$serial"
			[ "$outcome" != skipped ] || continue
			[ "$outcome" = good ] && bad=(' ' 0 ' Erased ') || bad=('!' 7 -FAILED-)
			runs+="$start  notice: Invoking method '${METHOD:-PRNG Stream}' on /dev/$name"$'\n'
			runs+="$end  notice: Finished final round 1 of 1 on /dev/$name"$'\n'
			errors+="${bad[0]} $name | 0 | ${bad[1]} | 0"$'\n'
			states+="${bad[0]} $name |${bad[2]}| 120 MB/s | 02:00:00 | ST500LM021/$serial"$'\n'
		done
		printf "$start    info: %s\\n" 'system-manufacturer = HP' "system-serial-number = $4" \
			"chassis-type = $3"
		[ -z "$runs" ] || printf '%s\n' "$start  notice:   verify   = 1 (last pass)" "$runs" \
			'***** Error Summary *****' \
			'!   Device | Pass Errors | Verifications Errors | Fdatasync I\O Errors' "$errors" \
			'*****' '***** Drive Status *****' \
			'!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number' "$states" '*****'
	} >"$file"
}

# inventory FILE HOST DISK...: writes the output of lshw, which contains no date
inventory() {
	mkdir -p "$WORK/${1%/*}"
	jq -n '{id: "pc", class: "system", vendor: "HP", product: "ProDesk 600", serial: $host,
		children: [$ARGS.positional | to_entries[] | {id: "disk", class: "disk",
		logicalname: "/dev/sd\([97 + .key] | implode)", product: "ST500LM021", serial: .value,
		size: 500107862016}]}' --arg host "$2" --args "${@:3}" >"$WORK/$1"
}

record() { trac shop record --quiet "$1" "serial=$2" maker=HP "${@:3}"; }
arrives() { record received "$1" origin=external donor_type=company "device_type=$2" date=2026-03-01; }
leaves() {
	record made_available "$1" mode=donation recipient_type=final_user public=low_income \
		department=31 "date=$2"
}

# import STATUS FOLDER [OPTION...]: the import must exit with STATUS; its JSON is in $WORK/out
import() { exits "$1" trac shop import --json "${@:3}" "$WORK/$2" </dev/null; }
printed() { json_matches "$1" cat "$WORK/out" || fail "not true: $1, in: $(cat "$WORK/out")"; }
# item FOLDER: prints the number of the first item that waits for a file of that folder
item() {
	trac shop review --json | jq -er --arg in "/$1/" 'first(.items[] | select(.file | contains($in))).number'
}
accept() { exits 0 trac shop review --accept "$(item "$1")" "${@:2}" </dev/null; }

# device_is SERIAL FILTER: the jq filter must hold for the device; it may ask whether an event is valid
device_is() {
	assert_json "def valid: all(.notes[]; . != \"corrected\");
		first(.devices[] | select(any(.identifiers[]; .value == \"$1\"))) | $2" \
		trac shop show --json "$1"
}
is_erased() { device_is "$1" '.data == "erased"'; }
is_not_erased() { device_is "$1" '.data != "erased"'; }
