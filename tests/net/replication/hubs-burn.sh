#!/usr/bin/env bash
# Hubs burn down while the authority is away, and a workshop turns to the others. A hub made
# anew from its keys knows no member: the workshop brings it the member log, all events, and what it
# had recorded itself.
# area: replication
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

answer_has() { # NODE VERB WORDS
	local all
	all=$(trac "$1" "$2" 2>/dev/null | tr -s '\n ' '  ') || true
	[[ $all == *"$3"* ]]
}
must_say() { answer_has "$@" || fail "not \"$3\": $(trac "$1" "$2" 2>&1)"; }
holds() { # NODE MEMBER COUNT
	trac "$1" members --json | tr -d '\n ' | grep -q "\"name\":\"$2\"[^}]*\"held\":$3[,}]"
}
burn() { # NODE
	kill -KILL "$(pid_of "$1")"
	wait "$(pid_of "$1")" 2>/dev/null || true
	mv "$WORK/$1/tracd.log" "$WORK/burnt-$1.log"
	rm -rf "${WORK:?}/$1" "$WORK/$1.fence"
}

hubs=(lille metz nancy)
make_authority
start_hubs "${hubs[@]}"
printf 'a long passphrase\n' >"$WORK/pass"
for hub in "${hubs[@]}"; do
	trac "$hub" backup --keys --passphrase-file "$WORK/pass" "$WORK/saved-$hub" >/dev/null
done
make_node workshop alpha --commune 31555
start alpha
wait_for 60 "alpha keeps its own" field_is alpha scope own
wait_for 20 "alpha has chosen two hubs" field_is alpha nodes 3
mapfile -t first < <(trac alpha peers --json |
	sed -n 's/.*"member": "\(lille\|metz\|nancy\)".*/\1/p' | sort -u)
[ ${#first[@]} = 2 ] || fail "linked with ${first[*]}"
receive alpha 5CG7XK1
receive "${first[0]}" 5CG7XK2
wait_for 60 "alpha keeps what the hub recorded" holds alpha "${first[0]}" 1
wait_for 20 "two hubs hold it" answer_has alpha doctor "two hubs hold all events recorded here"

say "two hubs burn down, and the third takes their place"
stop authority
for hub in "${first[@]}"; do burn "$hub"; done
receive alpha 5CG7XK3
wait_for 60 "alpha has found the third hub" field_is alpha nodes 1
wait_for 20 "its event is there" field_is alpha delivered 2
must_say alpha status "alpha is running and connected to 1 other node."
must_say alpha status "Everything has been sent: 2 events"

say "it burns down, too"
for hub in "${hubs[@]}"; do [[ " ${first[*]} " == *" $hub "* ]] || burn "$hub"; done
wait_for 20 "alpha has no link" field_is alpha nodes 0
must_say alpha status "another node had a copy of everything recorded here (2 events"
must_say alpha status "Nothing needs your attention." # to be without a link for some minutes is normal
if late_clock; then
	LATE_S=3600 LD_PRELOAD=$LATE must_say alpha status "No hub has been reached since 20"
	LATE_S=3600 LD_PRELOAD=$LATE answer_has alpha status "Nothing needs" && fail "it needs a hub"
fi
answer_has alpha doctor "hubs hold" && fail "$(trac alpha doctor)"
answer_has alpha doctor "on two hubs" && fail "$(trac alpha doctor)"

say "one is made anew from its keys, and says what it waits for"
stop alpha
hub=${first[0]}
trac "$hub" restore --keys "$WORK/saved-$hub/keys.sealed" --passphrase-file "$WORK/pass" >/dev/null
start "$hub"
must_say "$hub" status "was restored and has no member log yet"
must_say "$hub" doctor "does not know the members of the network $NETWORK yet"
start alpha
wait_for 60 "the hub knows the members" field_is "$hub" admitted true
wait_for 20 "it has the events of alpha" holds "$hub" alpha 2
wait_for 20 "it has its own" field_is "$hub" own_size 1
start authority
wait_for 60 "it goes on" field_is "$hub" quarantine false
check_all
