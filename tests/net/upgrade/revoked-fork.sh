#!/usr/bin/env bash
# A fork in the log of a member that 1.4.0 has revoked stays open until the authority settles it.
# area: upgrade
# cost: light
. "$(dirname "$0")/../begin.bash"

counts() {
	json_matches ".figures[0] | .numerator == $1 and .status == \"$2\"" trac hub indicators I01 --json
}
open_stored revoked-fork 1.4.0
for node in authority hub; do start $node; done
wait_for 60 "the hub gives a bound" counts 1 at_least
prints 'trac member settle lac' eval "trac hub evidence | tr -s ' \n' ' '" || fail "there is no advice"
wait_for 60 "the authority settles the fork" trac authority member settle lac
wait_for 60 "the hub counts the history of the authority" counts 3 exact
check_all
