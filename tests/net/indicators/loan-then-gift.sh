#!/usr/bin/env bash
# A device that is lent to a household, and then given to one, counts once in I03. A workshop that
# cannot know the household of another one's loan gives a range.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha beta

# total FIELD
total() {
	for node in alpha beta; do trac $node indicators I03 --member $node --json; done |
		jq -s "[.[].figures[].$1 | tonumber] | add"
}

# counts RECIPIENT_TYPE PUBLIC ALPHA BETA: each workshop gives a low-income household a laptop that
# alpha had lent to such a borrower. The loan and the gift must add that range to I03.
counts() {
	local giver s least most
	local -A adds=([alpha]=$3 [beta]=$4)
	for giver in alpha beta; do
		s=5CG81$((++laptops))0AAA least=$(total value) most=$(total at_most)
		arrive alpha "$s" 02
		wipe alpha "$s" 03 success
		tell alpha "$s" 04 refurbished_declared
		tell alpha "$s" 05 made_available mode=loan recipient_type="$1" public="$2" department=31
		tell alpha "$s" 10 returned reason=loan_ended
		wipe alpha "$s" 11 success
		if [ $giver = beta ]; then
			tell alpha "$s" 12 transfer_sent recipient=beta nature=ownership
			settle
			tell beta "$s" 13 received origin=network
		fi
		tell $giver "$s" 14 refurbished_declared
		tell $giver "$s" 15 made_available mode=donation recipient_type=final_user \
			public=low_income department=31
		settle
		[ "$(($(total value) - least))-$(($(total at_most) - most))" = "${adds[$giver]}" ] ||
			fail "after a loan to $1 $2, $giver does not add ${adds[$giver]}"
	done
}
laptops=0
counts final_user low_income 1-1 1-2
counts final_user association 1-1 0-1
counts intermediary association 1-1 1-1
check_all
