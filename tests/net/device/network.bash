# shellcheck shell=bash
# Helpers for the tests of the keeper rule. Source this file after lib.sh.
export TZ=Europe/Paris
DONOR=21310555400017 OTHER_DONOR=35600000000048

# start_public_hub NAME: starts a hub that publishes its pages at $PAGES. The listener at
# $PUBLIC_PAGES also limits attempts.
start_public_hub() {
	next_port && PAGES=http://127.0.0.1:$PORT
	next_port
	make_node hub "$1" --title 'Hub Exemple' --commune 31555 --http "${PAGES#*//}" \
		--listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
	next_port && PUBLIC_PAGES=http://127.0.0.1:$PORT
	say "http_public = \"${PUBLIC_PAGES#*//}\"" >>"$WORK/$1/tracd.conf"
	say "public_url = \"$PAGES\"" >>"$WORK/$1/tracd.conf"
	start "$1"
}
knows_pages() { json_matches '.code | startswith("http")' trac "$1" label new --json; }

# network WORKSHOP...: starts an authority, the hub "hub" and these workshops. START_HUB may name
# the function that starts the hub.
network() {
	local name
	make_authority
	"${START_HUB:-start_hubs}" hub
	for name; do make_node workshop "$name" --commune 31555; start "$name"; done
	for name; do joined "$name"; done
	WORKSHOPS=("$@")
}

# start_network WORKSHOP...: starts such a network from a fixture
start_network() {
	local name
	for name in authority hub "$@"; do start "$name"; done
	WORKSHOPS=("$@")
}

is_settled() {
	local node
	for node in hub "${WORKSHOPS[@]}"; do
		knows_all "$node" "${WORKSHOPS[@]}" || return
		json_matches '(.catching_up | not) and .unpublished == 0' trac "$node" status --json ||
			return
	done
}
settle() { wait_for 60 "every node has all events" is_settled; }

# tell NODE SERIAL DAY KIND [FIELD=VALUE...]: records an event on that day of March 2026
tell() { trac "$1" record "$4" serial="$2" maker=HP date="2026-03-$3" "${@:5}" >/dev/null; }
arrive() { tell "$1" "$2" "$3" received donor=$DONOR donor_type=local_authority device_type=laptop; }
arrive_other() { tell "$1" "$2" "$3" received donor=$OTHER_DONOR donor_type=company device_type=laptop; }
# wipe NODE SERIAL DAY RESULT [DISK]
wipe() {
	tell "$1" "$2" "$3" data_erased medium.serial="${5:-WD$2}" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result="$4" result="$4"
}
give() {
	tell "$1" "$2" "$3" made_available mode=donation recipient_type=final_user public=association \
		department=31
}
# destroy NODE DISK DAY
destroy() {
	trac "$1" record medium_destroyed medium.serial="$2" medium.type=hdd method=shredding \
		result=success date="2026-03-$3" >/dev/null
}

# certificate NODE SERIAL...: prints the JSON of trac proof; the files are in $WORK/proof
certificate() {
	printf '%s\n' "${@:2}" >"$WORK/list"
	rm -rf "$WORK/proof"
	trac "$1" proof --devices "$WORK/list" --out "$WORK/proof" --json
}
data_is() { assert_json ".devices[0].data == \"$3\"" trac "$1" show "$2" --json; }
# indicator_is NODE NAME VALUE
indicator_is() { assert_json ".figures[0].numerator == $3" trac "$1" indicators "$2" --json; }
