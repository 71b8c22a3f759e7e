# shellcheck shell=bash
# Steps that the tests of stolen servers and listening workshops share.

echo 'correct horse battery staple' >"$WORK/passphrase"
sealed=(--passphrase-file "$WORK/passphrase")

each() { for name in "${@:2}"; do "$1" "$name"; done; }
is_connected() { json_matches "any(.peers[]; .member == \"$2\")" trac "$1" peers --json; }
has_no_alert() { json_matches '.alerts == []' trac "$1" status --json; }
# publishes WORKSHOP SERVER SERIAL: a new event of the workshop reaches that server
publishes() {
	receive "$1" "$3"
	wait_for 60 "$2 has the event of $1" json_matches '.proved == 1' trac "$2" show "$3" --json
}

# back_up NAME: makes a backup with the keys, in $WORK/NAME.backup
back_up() {
	rm -rf "$WORK/$1.backup"
	trac "$1" backup --keys "${sealed[@]}" "$WORK/$1.backup" >/dev/null
	saved "$1"
}
# restore NAME: recreates a stopped node from that backup, and starts it
restore() {
	rm -rf "$WORK/${1:?}"{,.fence}
	trac "$1" restore --keys "$WORK/$1.backup" "${sealed[@]}" >/dev/null
	saved "$1"
	start "$1"
}
# steal NAME: stops the node, and starts its disk as the node `thief`, on another port
steal() {
	stop "$1"
	cp -a "$WORK/$1" "$WORK/thief"
	cp -a "$WORK/$1.fence" "$WORK/thief.fence"
	next_port
	trac thief config set listen "127.0.0.1:$PORT" >/dev/null
	start thief
}
# is_refused_by SERVER: the thief has tried that server, which refuses its key
is_refused_by() {
	json_matches "any(.dials[]; .member == \"$1\" and (.why // \"\" | test(\"refuses\")))" \
		trac thief peers --json
}

name_guardian() {
	rm -f "$WORK/guardian"
	trac authority guardian name 1 "$("$BIN/trac" guardian init "$NETWORK" "$WORK/guardian")" -q
}
prepare_succession() {
	rm -f "$WORK/succession"
	trac authority member succession -o "$WORK/succession" -q
	"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian" -q
}
complete_succession() {
	exits 0 trac authority member succeed "$WORK/succession"
	wait_for 60 "the authority uses its new keys" test ! -e "$WORK/authority/keys/sign.key.next"
}

# give WORKSHOP COUNT: records that many hand-overs to low-income households in the reported month
give() {
	local i device to='"mode": "donation", "recipient_type": "final_user", "department": "31"'
	for ((i = 0; i < $2; i++)); do
		device="\"serial\": \"5CG8$2${i}0XYZ\", \"maker\": \"HP\", \"date\": \"$(reported_month)"
		printf '{"kind": "%s", %s}\n' \
			received "$device-02\", \"donor_type\": \"company\", \"device_type\": \"laptop\"" \
			refurbished_declared "$device-03\"" \
			made_available "$device-04\", \"public\": \"low_income\", $to"
	done | trac "$1" record -q - 2>/dev/null
}
# counts NODE HOUSEHOLDS STATUS
counts() {
	json_matches ".figures[0] | .numerator == $2 and .status == \"$3\"" \
		trac "$1" indicators I03 --to "$(reported_month)" --json
}
