# shellcheck shell=bash
# Admits many workshops at once. Source it after tests/net/lib.sh.

# admit_workshops COUNT [HUB]: creates the homes w1 to wCOUNT in $WORK/crowd, and admits them. With
# a hub from make_inviting_hub, that hub signs each admission, as it does after an invitation.
admit_workshops() {
	local n home=$WORK/crowd hub=${2:-}
	mkdir "$home"
	for ((n = 1; n <= $1; n++)); do
		echo "--home $home/w$n init workshop --authority $VKEY --name w$n --peer $JOIN" \
			"${hub:+--commune 31555}"
		echo "--home $home/w$n member request -o $home/w$n/request"
		[ -z "$hub" ] ||
			echo "--home $WORK/$hub member petition $home/w$n/request -o $home/w$n/petition"
	done | "$BUILD/bench/many" >/dev/null
	seq -f "$home/w%g/$([ "$hub" ] && echo petition || echo request)" "$1" |
		xargs -d '\n' -n 1000 "$BIN/trac" --home "$WORK/authority" member admit >/dev/null
}

# make_inviting_hub NAME: starts a hub that may request the admission of workshops in Toulouse
make_inviting_hub() {
	start_hubs "$1"
	trac authority member delegate "$1" 76 >/dev/null
	joined "$1"
}

# make_invited_network COUNT: starts an authority, and admits so many workshops through the hub
# "inviter", which is stopped afterwards
make_invited_network() {
	make_authority
	make_inviting_hub inviter
	admit_workshops "$1" inviter
	joined inviter
	stop inviter
}

cpu_ticks() { awk '{ print $14 + $15 }' "/proc/$(pid_of "$1")/stat"; }
# is_resting NAME: true if that node has no background work
is_resting() {
	local before
	before=$(cpu_ticks "$1")
	sleep 0.2
	(($(cpu_ticks "$1") - before <= 1)) && field_is "$1" catching_up false
}
