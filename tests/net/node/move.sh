#!/usr/bin/env bash
# A workshop and the authority move to new computers, and the authority to new addresses, with only
# the commands of the manual. The first change is announced, and the second is not.
# area: node
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/node/region.bash

# follow PAGE#SECTION NODE COMMAND [PLACEHOLDER=VALUE...]: runs a command that the section shows
follow() {
	local command=$3 pair words
	sed -n "/^## ${1#*#}\$/,/^## /p" "doc/${1%#*}" | grep -qF -- "$command" ||
		fail "$1 does not show: $command"
	for pair in "${@:4}"; do command=${command/${pair%%=*}/${pair#*=}}; done
	read -ra words <<<"${command#sudo }"
	case ${words[*]} in
	'systemctl disable --now tracd') stop "$2" ;;
	*) exits 0 trac "$2" "${words[@]:1}" ;;
	esac
}
MOVE='operation.md#Move to a new computer'
ADDRESS="network.md#Change a server's address"

# move_computer NAME: the new computer has a home with another path, to which the old name links
move_computer() {
	local drive home
	drive=$(mktemp -dp "$WORK" .driveXXX) home=.$1.$RANDOM
	follow "$MOVE" "$1" 'sudo systemctl disable --now tracd'
	follow "$MOVE" "$1" 'sudo trac backup DIR' DIR="$drive"
	write_code "$1"
	follow 'operation.md#Restore a lost node' "$home" 'sudo trac restore --from DIR' \
		DIR="$drive --passphrase-file $WORK/$1.code"
	rm -rf "${WORK:?}/$1" "$WORK/$1.fence"
	ln -s "$home" "$WORK/$1"
	saved "$1"
}
set_address() { follow "$ADDRESS" authority 'sudo trac config set address HOST:PORT' "$1"; }
announce() { follow "$ADDRESS" authority 'sudo trac member move NAME HOST:PORT --yes' NAME=authority "$1"; }
start_on_new_port() {
	exits 0 trac authority config set listen "127.0.0.1:$PORT"
	start authority
}
give_line() {
	follow "$ADDRESS" authority 'trac join'
	follow "$ADDRESS" "$1" 'sudo trac join LINE' LINE="$(<"$WORK/out")"
}
# works SUFFIX NODE...: each of them publishes a new event, and has no alert
works() {
	local node
	for node in "${@:2}"; do
		receive "$node" "${node^^}$1"
		wait_for 90 "$node publishes" shows authority "${node^^}$1"
	done
	for node in authority "${@:2}"; do wait_for 90 "$node has no alert" has_no_alert "$node"; done
}

make_authority
invite authority lac
invite authority mer

say "a workshop moves, with an event that it has not sent, and its private data"
stop authority
exits 0 trac lac record received LAC0000001 maker=HP device_type=laptop donor_type=company \
	donor='Garage Dupont'
move_computer lac
start lac
start authority
works 000002 lac
wait_for 30 "the unsent event arrives" shows authority LAC0000001
says 'Garage Dupont' trac lac show LAC0000001

say "the authority moves to an address that it announces while one workshop is closed"
stop mer
next_port
set_address HOST:PORT="127.0.0.1:$PORT"
announce HOST:PORT="127.0.0.1:$PORT"
joined lac
move_computer authority
start_on_new_port
start mer
wait_for 90 "lac finds it, and mer is named" awaits mer
give_line mer
works 000003 lac mer

say "with a hub, the authority loses its address before it can announce another"
start_hubs hub
joined lac
joined mer
move_computer authority
next_port
set_address HOST:PORT="127.0.0.1:$PORT"
start_on_new_port
wait_for 90 "the workshops are named" alerts_match authority 'any(test("awaits: lac, mer"))'
follow 'troubleshooting.md#The authority awaits its members' authority \
	'sudo trac recover --consent' --consent='--consent --yes'
announce HOST:PORT="127.0.0.1:$PORT"
for node in lac mer; do
	wait_for 90 "$node finds it" json_matches .complete trac $node show LAC0000001 --json
done
invite authority pont
works 000004 lac mer pont
check_all
