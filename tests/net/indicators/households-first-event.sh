#!/usr/bin/env bash
# In a network founded by this version, household details stay at the workshop from the first event:
# before admission, while the authority is off, and for every type of recipient.
# area: indicators
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received

give() { # NODE SERIAL RECIPIENT_TYPE
	trac "$1" record --quiet made_available serial="$2" maker=HP mode=donation department=46 commune=31555 \
		recipient_type="$3" public=precarious prescriber_type=ccas priority_district=yes
}
stays() { # NODE SERIAL
	wait_for 60 "beta has $2" shows beta "$2" made_available
	exits 0 trac beta show --json "$2"
	if grep -E 'precarious|ccas|"priority_district"|"department": "46"' "$WORK/out"; then
		fail "beta reads the household of $2"
	fi
	assert_json '.events[0].body.public == "precarious"' trac "$1" household "$2" --json
}

make_authority
start_hubs hub
make_node workshop beta --commune 81004
start beta

say "before admission"
trac alpha init workshop --authority "$VKEY" --name alpha --peer "$JOIN" --commune 31555 >/dev/null
start alpha
field_is alpha members_size 0 || fail "alpha already has the member log"
give alpha 5CG7FIRST1 final_user
trac alpha member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
stays alpha 5CG7FIRST1

say "at the authority itself"
give authority 5CG7FIRST2 final_user
stays authority 5CG7FIRST2

say "while the authority is off, for every type of recipient"
make_node workshop gamma --commune 09122
start gamma
wait_for 60 "gamma is connected to the hub" json_matches 'any(.peers[]; .member == "hub")' \
	trac gamma peers --json
stop authority
for type in intermediary public_body final_user; do
	serial=5CG7${#type}${type:0:1}000
	give gamma "${serial^^}" "$type"
	stays gamma "${serial^^}"
done
check_all
