# shellcheck shell=bash
# A network in which workshops ask two hubs about the devices of one donor.
DONOR=55208131766522

# set_line KBIT_S ROUND_TRIP_MS
set_line() { echo "$*" >"$WORK/line"; }
# Prints the bytes that the hubs have sent so far.
carried() {
	python3 -c 'import socket, sys
s = socket.socket(socket.AF_UNIX)
s.connect(sys.argv[1])
print(int(s.recv(32)))' "$WORK/carried"
}

# make_network WORKSHOP...: the hubs lille and metz are behind shared_line.py, and the authority is
# stopped. A node runs the programs in ${PROGRAMS[NAME]}, if that is set.
declare -A PROGRAMS
make_network() {
	local name near pairs=()
	make_authority
	for name in lille metz; do
		next_port
		near=$PORT
		next_port
		pairs+=("$near:$PORT")
		BIN=${PROGRAMS[$name]:-$BIN} make_node hub $name --listen "127.0.0.1:$PORT" \
			--address "127.0.0.1:$near"
	done
	set_line 10000000 0
	python3 -B tests/net/query/shared_line.py "$WORK" "${pairs[@]}" &
	PIDS+=($!)
	for name; do BIN=${PROGRAMS[$name]:-$BIN} make_node workshop "$name" --commune 31555; done
	for name in lille metz "$@"; do BIN=${PROGRAMS[$name]:-$BIN} start "$name"; done
	stop authority
	for name; do
		wait_for 30 "$name keeps only its own logs" field_is "$name" scope own
		wait_for 30 "$name reaches both hubs" asks_both "$name"
	done
}
asks_both() { field_is "$1" nodes 2; }

# record_devices WORKSHOP PREFIX COUNT: records three events for each device of the donor, with an
# event about another device between any two devices.
record_devices() {
	python3 - "$2" "$3" $DONOR <<'END' | trac "$1" record --quiet -
import json, sys
prefix, count, donor = sys.argv[1:]
for i in range(int(count)):
    device = {'serial': f'{prefix}{i:06}', 'maker': 'HP'}
    disk = {'medium.serial': f'WD{prefix}{i:06}', 'medium.type': 'ssd'}
    for event in (
            {'kind': 'received', **device, 'origin': 'external', 'device_type': 'laptop',
             'donor': donor, 'donor_type': 'local_authority'},
            {'kind': 'identified', **device, **disk, 'device_type': 'laptop'},
            {'kind': 'data_erased', **device, **disk, 'level': 'clear', 'technique': 'overwrite',
             'tool': 'nwipe', 'verification': 'full', 'verification_result': 'success',
             'result': 'success'},
            {'kind': 'stocked', 'serial': f'X{prefix}{i:06}', 'maker': 'HP', 'place': 'shop'}):
        print(json.dumps(event))
END
}
# replicated WORKSHOP: waits until both hubs have its events.
replicated() {
	local hub
	for hub in lille metz; do wait_for 120 "$hub has the events" knows_all $hub "$1"; done
}

# certify WORKSHOP DEVICES [OPTION...]: makes the certificate, which both hubs must have answered
# and attested. Sets $BYTES to what the hubs sent, and $PDF to the file.
certify() {
	local before
	before=$(carried)
	BIN=${PROGRAMS[$1]:-$BIN} trac "$1" certificate --donor $DONOR --name Donor -o "$WORK" \
		--json "${@:3}" >"$WORK/certificate" || fail "$1 made no certificate"
	BYTES=$(($(carried) - before))
	PDF=$(jq -r .document "$WORK/certificate")
	say "$1: $2 devices, $BYTES bytes from the hubs"
	assert_json ".devices == $2 and (.hubs | length) == 2 and (.only_known | not)
		and .attestation.state == \"complete\"" cat "$WORK/certificate"
	[ -s "$PDF" ] || fail "no document"
}

nobody_is_accused() {
	! grep -E 'omitted|failed verification' "$WORK"/*/tracd.log || fail "a hub is accused"
}
