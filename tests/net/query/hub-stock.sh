#!/usr/bin/env bash
# A hub lists the devices that each workshop lists as ready, beside its open requests, in the
# command, the API and the application.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

make_authority
make_node hub occitanie
start occitanie
make_node workshop garonne --title 'Atelier Garonne' --commune 31555
make_node workshop tarn --title 'Atelier du Tarn' --commune 81004
make_node workshop seine --title 'Atelier Seine' --commune 75101
workshops=(garonne tarn seine)

RANDOM=7
types=(laptop desktop) models=(ProBook EliteBook Latitude)
# fill WORKSHOP COUNT: most devices become ready, and some of those leave
fill() {
	local i device step
	for ((i = 0; i < $2; i++)); do
		device="\"serial\":\"5CG${1^^}$i\",\"maker\":\"HP\"" step=$((RANDOM % 8))
		say "{\"kind\":\"received\",$device,\"origin\":\"external\"}"
		say "{\"kind\":\"identified\",$device,\"device_type\":\"${types[RANDOM % 2]}\"," \
			"\"model\":\"${models[RANDOM % 3]}\",\"memory\":\"$((4 << RANDOM % 3))\"," \
			'"no_medium":"yes"}'
		((step == 0)) || say "{\"kind\":\"refurbished_declared\",$device}"
		((step != 1)) || say "{\"kind\":\"made_available\",$device,\"mode\":\"donation\"," \
			'"recipient_type":"final_user","public":"everyone","department":"31"}'
	done >"$WORK/events"
	exits 0 trac "$1" record --quiet - <"$WORK/events"
}
for name in "${workshops[@]}"; do start "$name"; done
fill garonne 700 # It needs more than one reply.
fill tarn 30
fill seine 20
for need in BN-1 BN-2; do
	exits 0 trac tarn record need_requested need=$need device_type=laptop public=low_income
done
stop tarn # A workshop sends its listing when it connects, and then at long intervals.
start tarn

listed() { trac "$@" --json | jq -r '.devices[] | [.device, .type, .model] | join(" ")' | sort; }
# agrees 'HUB OPTIONS' 'OPTIONS' WORKSHOP...
agrees() {
	local name area filters
	read -ra area <<<"$1"
	read -ra filters <<<"$2"
	for name in "${@:3}"; do listed "$name" stock ready "${filters[@]}"; done | sort >"$WORK/own"
	[ -s "$WORK/own" ] && listed occitanie stock "${area[@]}" "${filters[@]}" | cmp -s - "$WORK/own"
}

say "the hub lists what the workshops list, with every filter and order"
wait_for 60 "the hub has all ready devices" agrees '' '' "${workshops[@]}"
for options in '--type laptop' '--memory 8' '--sort memory --down' '--sort serial' --down; do
	agrees '' "$options" "${workshops[@]}" || fail "the lists differ with $options"
	agrees '--region Occitanie' "$options" garonne tarn || fail "Occitanie differs with $options"
	agrees '--department 81,75' "$options" tarn seine || fail "two départements differ: $options"
done
assert_json '.found == 0 and .workshops == []' trac occitanie stock --department 48 --json
assert_json '.found == 0 and .workshops == null' trac occitanie stock wipe --json
exits 64 trac tarn stock --region Occitanie
assert_json 'all(.devices[]; .device | startswith("5CGTARN"))' trac tarn stock --json

say "by workshop, type and model, beside the open requests"
# shellcheck disable=SC2016 # These are variables of jq.
assert_json '(.workshops | map(.name)) as $names
	| [.devices[] | . as $d | [($names | index($d.workshop)), .type, .model]]
	| . == sort and length > 512' trac occitanie stock --json
wait_for 30 "the requests are known" json_matches \
	'.workshops | map({ (.name): .open_requests }) | add == { garonne: 0, tarn: 2, seine: 0 }' \
	trac occitanie stock --json
assert_json '.held == 0 and .found == ([.workshops[].ready] | add)' trac occitanie stock --json
says 'Atelier du Tarn' trac occitanie stock ready --department 81

say "the page and the API have the same list"
ready=$(trac tarn stock ready --json | jq .found)
enter_web occitanie
page() { curl -sfL -b "$WORK/jar" "$site/devices?lang=en&$1"; }
says "Atelier du Tarn</th><td>81</td><td>$ready</td><td>2</td>" page department=81
(($(grep -c '>Ready<.*>Atelier du Tarn<' "$WORK/out") == ready)) || fail "$(cat "$WORK/out")"
start_api occitanie
assert_json ".found == $ready and .workshops[0].open_requests == 2" \
	curl -sf -H "Authorization: Bearer $(new_token occitanie office read)" \
	"$API/devices?department=81"

say "a shipped device and a closed workshop leave the list"
sent=$(trac tarn stock ready --json | jq -r '.devices[0].device')
exits 0 trac tarn record transfer_sent serial="$sent" maker=HP recipient=garonne
wait_for 30 "the shipped device has left the list" agrees '' '' "${workshops[@]}"
exits 0 trac garonne record transfer_received serial="$sent" maker=HP
wait_for 30 "it is at the other workshop" agrees '--department 31' '' garonne
exits 0 trac authority member revoke seine --reason retired --yes
wait_for 30 "the closed workshop has left the list" agrees '' '' garonne tarn
check_all
