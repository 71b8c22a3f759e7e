#!/usr/bin/env bash
# However a server is created or restored, it listens on the port of its address, and only on
# loopback if that is a loopback address.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$1"); }
start_on_loopback() {
	says "listen = \"tcp://127.0.0.1:$2\"" cat "$WORK/$1/tracd.conf"
	start "$1"
	wait_for 10 "$1 listens" is_listening "$2"
}

next_port
first=$PORT
trac authority init authority --network "$NETWORK" --name authority --address "127.0.0.1:$first" \
	>/dev/null
start_on_loopback authority "$first"
next_port
trac lille join --yes --address "127.0.0.1:$PORT" "$(trac authority invite lille --hub)" >/dev/null
start_on_loopback lille "$PORT"
stop lille

say "a hub without an address is told how to get one"
trac metz join --yes "$(trac authority invite metz --hub)" >"$WORK/advice"
next_port
start metz
while read -r command; do
	command=${command/\*/127.0.0.1} command=${command/HOST/127.0.0.1}
	TRAC_HOME=$WORK/authority PATH=$BIN:$PATH exits 0 bash -c "${command/PORT/$PORT}" </dev/null
done < <(grep -o 'trac .*PORT.*' "$WORK/advice")
wait_for 10 "metz listens" is_listening "$PORT"
assert_json ".members[] | select(.name == \"metz\") | .address == [\"tcp://127.0.0.1:$PORT\"]" \
	trac authority members --json
stop metz

say "a server that version 1.0.0 left without the setting is reported, and a restore adds it"
stop authority
sed -i /^listen/d "$WORK/authority/tracd.conf"
start authority
json_matches '.checks[] | select(.check == "links") | .says | test("does not listen")' \
	trac authority doctor --json || fail "$(trac authority doctor)"
trac authority backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"
stop authority
says 'To start the node' trac restored restore --from "$WORK/usb" "${PASSPHRASE[@]}"
start_on_loopback restored "$first"

say "a server is complete before trac init asks for a USB drive, where a person may press Ctrl+C"
next_port
mkfifo "$WORK/keyboard"
exec {keyboard}<>"$WORK/keyboard"
script -qefc "env --default-signal '$BIN/trac' --home '$WORK/other' init authority \
	--network other.example --name other --address 127.0.0.1:$PORT" "$WORK/screen" \
	<&"$keyboard" >/dev/null &
PIDS+=($!)
wait_for 20 "the question" grep 'Enter: later' "$WORK/screen"
printf '\3' >&"$keyboard"
exits 130 wait $!
start_on_loopback other "$PORT"
