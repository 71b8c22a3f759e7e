# shellcheck shell=bash
# Shared by the tests of serial numbers that the text filter replaces with a code. Source it after
# tests/net/lib.sh.

DONOR=21310555400017
export XDG_STATE_HOME=$WORK/state

HUBS=(hub spare authority)
# start_workshops NAME...: they store only the logs that concern them, and ask the hubs for others
start_workshops() {
	local name
	for name; do
		make_node workshop "$name" --commune 31555
		start "$name"
	done
	for name; do
		joined "$name"
		wait_for 20 "$name asks the hubs" grep -q 'only the logs that concern' "$WORK/$name/tracd.log"
	done
}
# settle WORKSHOP...: waits until all hubs have their events
settle() {
	local hub
	for hub in "${HUBS[@]}"; do wait_for 30 "$hub has the events" knows_all "$hub" "$@"; done
}

# record NODE SERIAL DAY KIND [FIELD=VALUE...]: records an event on that day of March 2026
record() { trac "$1" record --quiet "$4" serial="$2" maker=HP date="2026-03-$3" "${@:5}"; }
arrive() { record "$1" "$2" 02 received donor=$DONOR donor_type=local_authority device_type=laptop; }
# wipe NODE SERIAL DAY RESULT DISK
wipe() {
	record "$1" "$2" "$3" data_erased medium.serial="$5" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result="$4" result="$4"
}
# send_failed NODE SERIAL DISK: a device arrives, fails its wipe and is shipped to beta
send_failed() {
	arrive "$1" "$2"
	wipe "$1" "$2" 03 failure "$3"
	record "$1" "$2" 05 transfer_sent recipient=beta nature=ownership
}
accept() { record beta "$1" 06 received origin=network "${@:2}"; }

# is_failed NODE IDENTIFIER HOLDER: the node shows one device, with its failed wipe
is_failed() {
	json_matches "(.devices | length) == 1 and .devices[0].data == \"failed\"
		and .devices[0].holder == \"$3\"" trac "$1" show "$2" --json
}
# counts NODE NUMBER: the number of collected devices
counts() { json_matches ".figures[0].numerator == $2" trac "$1" indicators I01 --json; }
# code_of SERIAL: its shared code, computed as doc/spec/privacy.md describes
code_of() {
	printf 'x-%s\n' "$(printf 'tracd serial number v1\n%s' "$1" | sha256sum | cut -c1-12 |
		tr 0-9a-f bcdfghjkmnpqrstv)"
}
# logs_lack TEXT: no node has the text in its main database
logs_lack() { ! grep -rqaiF -- "$1" "$WORK"/*/store; }
