# shellcheck shell=bash
# Shared by the tests of invitations.

# invite NODE NAME [OPTION...]: prints a new invitation
invite() { trac "$1" invite "${@:2}" --json | jq -er .invitation; }
# state_is NODE NAME STATE: true if all invitations for that name have that state
state_is() {
	json_matches ".invitations[] | select(.name == \"$2\") | .state == \"$3\"" \
		trac "$1" invite --list --json
}
# member_is NAME FILTER: true if the authority lists the member, and it satisfies the jq filter
member_is() { json_matches ".members[] | select(.name == \"$1\") | $2" trac authority members --json; }
has_no_home() { [ ! -e "$WORK/$1/tracd.conf" ] && [ ! -e "$WORK/$1/keys" ]; }
# publishes NAME SERIAL: starts the node, and waits until the authority has an event of it
publishes() {
	start "$1"
	receive "$1" "$2"
	wait_for 30 "the authority has the event of $1" shows authority "$2" received
}
