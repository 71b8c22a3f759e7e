#!/usr/bin/env bash
# trac doctor says up to when two hubs hold all that a workshop recorded, also when it has only the
# word of a stick, and after a restart. These two are enough for a workshop that is put back from an
# old copy: nobody waits for the authority, which is off.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
STICK=$WORK/stick
mkdir "$STICK"
doctor_prints() { # WORDS
	local all
	all=$(trac beta doctor 2>/dev/null) || true      # it asks for a backup
	[[ $all == *"$1"* ]]
}
must_say() { doctor_prints "$1" || fail "not \"$1\": $(trac beta doctor 2>&1)"; }
vouched() { # NODE SERIAL: it has the lines of both hubs for the log of beta
	[ "$(trac "$1" show "$2" --json | awk -v log_="\"$NETWORK/beta\"" -F '[:,]' '
		/"log": / { on = index($0, log_) }
		on && /"hubs": / { gsub(/ /, "", $2); print $2; exit }')" = 2 ]
}
until_when() { trac beta status --json | sed -n 's/.*"two_hubs_until": "\(.*\)".*/\1/p'; }
# carry HUB...: the stick goes to these hubs, and back
carry() {
	local hub
	for hub; do trac "$hub" sync --quiet "$STICK"; done
	trac beta sync --quiet "$STICK"
}

make_authority
start_hubs lille metz
make_node workshop beta --commune 59350
start beta
receive beta 5CG7XK1

say "two hubs hold all"
wait_for 20 "beta knows that two hubs have it" \
	doctor_prints "two hubs hold all events recorded here; the latest event was recorded on 20"
wait_for 30 "beta has the lines of both hubs" vouched beta 5CG7XK1
first=$(until_when)
stop beta
cp -a "$WORK/beta/store" "$WORK/copy"

say "without a network it still knows that, and how much is here only"
start beta unshare -rn
wait_for 20 "the hubs' lines are there" doctor_prints "two hubs held all events recorded here"
receive beta 5CG7XK2
must_say "events that no other node has confirmed: 1. Two hubs last confirmed their copies on 20"
must_say "These copies include all events recorded up to 20"
[ "$(until_when)" = "$first" ] || fail "the day is another one"

say "one hub has the rest by stick, then two"
stop metz
trac beta sync --sign --yes --quiet "$STICK"
carry lille    # it answers, and beta signs
carry lille    # it has the event, and vouches for it
must_say "another node held all events recorded here"
start metz
wait_for 20 "metz has it" trac metz show 5CG7XK2
wait_for 20 "lille knows that metz vouches for it" vouched lille 5CG7XK2
carry lille
must_say "two hubs held all events recorded here"
[[ $(until_when) > $first ]] || fail "the day is the same"

say "an old copy goes on, though the authority is off, whose address is the only one in the settings"
stop beta
stop authority
rm -r "$WORK/beta/store" "$WORK/beta.fence"
mv "$WORK/copy" "$WORK/beta/store"
start beta
receive beta 5CG7XK3
wait_for 30 "all is published" field_is beta published_size 3
field_is beta quarantine false || fail "still in quarantine"
wait_for 20 "hubs have what it recorded since" trac lille show 5CG7XK3
check_all
