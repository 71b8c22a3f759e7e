#!/usr/bin/env bash
# A device that this workshop has handed over has one action for its return, whose reason decides
# whether it is a new donation. A device that is gone for good has no next step.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash
enter_web shop

# leaves SERIAL ACTION FIELD...: the device arrives and leaves, and $WORK/page is its page
leaves() {
	ready "$1"
	rec "$2" "$1" 10 "${@:3}" -q
	curl -sL -b "$WORK/jar" -H 'Accept-Language: en' "$site/device/$1" >"$WORK/page"
}
# buttons CLASS: prints the actions of the buttons with that class
buttons() {
	sed -n "s/.*class=\"button$1\" href=\"[^\"]*act=\([a-z_]*\)\".*/\1/p" "$WORK/page" | xargs
}
# offers ACTIONS: these are the next steps, and "Receive" is not even among the other actions
offers() {
	[ "$(xargs <<<"$(buttons ' primary') $(buttons '')")" = "$1" ] ||
		fail "the next steps are: $(buttons ' primary') $(buttons '')"
	[[ -z $1 || " $(buttons ' quiet') " != *" received "* ]] || fail "Receive is offered"
}

leaves 5CG1000LEN lent "${HOUSEHOLD[@]}"
offers returned
leaves 5CG1000REN rented "${HOUSEHOLD[@]}" price=5
offers returned
leaves 5CG1000GIV given "${HOUSEHOLD[@]}"
offers returned
leaves 5CG1000PAR given recipient_type=intermediary public=association
offers 'passed_on returned'
leaves 5CG1000LOS lost nature=loss
offers returned
for action in "5CG2000REC recycled" "5CG2000DIS dismantled part=ram"; do
	# shellcheck disable=SC2086  # several words
	leaves $action
	offers ''
	grep -q 'No next step' "$WORK/page" || fail "$action has a next step"
done

counts I01 7
rec returned 5CG1000LEN 20 reason=loan_ended -q
counts I01 7
rec returned 5CG1000GIV 20 reason=donated_back -q
counts I01 8
check_all
