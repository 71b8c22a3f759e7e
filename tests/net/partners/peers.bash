# shellcheck shell=bash
# A network with two hubs and the workshops lac and pont, for the tests of peer workshops.

# shellcheck disable=SC2034  # The tests use it.
servers=(authority lille metz)

# add_workshop NAME: admits and starts a workshop, and waits until its scope is limited
add_workshop() {
	make_node workshop "$1" --commune 31555
	start "$1"
	wait_for 60 "$1 has a limited scope" field_is "$1" scope own
}
make_region() {
	make_authority
	start_hubs lille metz
	add_workshop lac
	add_workshop pont
	joined lac
}
each() { for name in "${@:2}"; do "$1" "$name"; done; }

# make_peers DIALLER: makes that workshop and pont peers, with the two documented commands
make_peers() {
	local command
	next_port
	exits 0 trac pont join --peer "$1" --address "127.0.0.1:$PORT"
	read -ra command < <(sed -n 's/^  sudo trac //p' "$WORK/out")
	exits 0 trac "$1" "${command[@]}"
}

# holds NODE AUTHOR COUNT: true if the node stores that many events of the author
holds() {
	json_matches ".members[] | select(.name == \"$2\") | .held == $3" trac "$1" members --json
}
# ship FROM TO SERIAL: records two events
ship() {
	receive "$1" "$3"
	trac "$1" record --quiet sent "$3" "recipient=$2" nature=ownership >/dev/null 2>&1
}
shows_shipment() {
	json_matches '.proved == 2 and .pending == 0' trac "$1" show "$2" --json
}
# prints_words TEXT COMMAND...: true if the command prints the text, wherever its lines break
prints_words() { [[ $("${@:2}" | tr -s ' \n' ' ') = *"$1"* ]]; }
