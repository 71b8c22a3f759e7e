#!/usr/bin/env bash
# trac web in Chromium: each script of tests/web is a task that a person does from beginning to end,
# at a workshop of its own.
# PICTURES=DIR keeps pictures of the pages there, to be looked at.
# usage: chromium.sh [NAME...]    those scripts, or all
#        chromium.sh --list       prints their names
# area: web
# cost: heavy split
. "$(dirname "$0")/../begin.bash"
names() { basename -s .mjs tests/web/*.mjs | grep -vxE 'lib|browser'; }
if [ "${1:-}" = --list ]; then
	names
	exit
elif [ $# -ne 1 ]; then
	status=0
	tasks=("$@")
	[ $# -gt 0 ] || mapfile -t tasks < <(names)
	for task in "${tasks[@]}"; do tests/net/web/chromium.sh "$task" || status=1; done
	exit "$status"
fi
task=$1
confirming not_arrived unknown_recipient
can_browse || exit 0

# open_web NAME [COMMAND...]: starts trac web on that node, by that command; sets $ADDRESS and $WEB
open_web() {
	rm -f "$WORK/address"
	XDG_RUNTIME_DIR=${RUN:-$WORK/$1} XDG_STATE_HOME=${RUN:-$WORK/$1} \
		"${@:2}" "$BIN/trac" --home "$WORK/$1" web --no-browser --json >"$WORK/address" &
	WEB=$!
	PIDS+=("$WEB")
	wait_for 10 "an address" test -s "$WORK/address"
	ADDRESS=$(sed 's/.*"address": "//; s/".*//' "$WORK/address")
}

# This trac web sees folders /media and /sys/class/block of its own, in which the script plugs
# sticks in.
# shellcheck disable=SC2016  # the shell inside expands it
open_web_with_drives() {
	open_web "$1" unshare -rm bash -c 'mount -t tmpfs none /media &&
		mount -t tmpfs none /sys/class/block && exec "$@"' -
	export WEB
}

# An island: a workshop that was linked once, beside a hub.
open_island() {
	next_port
	make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
	start lille
	make_node workshop ile --title 'Atelier insulaire' --commune 29155
	start ile
	receive ile 5CG7XK1
	wait_for 20 "lille has what ile recorded" trac lille show 5CG7XK1
	stop ile
	start ile unshare -rn
	receive ile 5CG7XK2
	open_web_with_drives ile
	export HUB_DIR=$WORK/lille
}

NPM=$NPM node tests/web/browser.mjs >"$WORK/browser" &
PIDS+=($!)
wait_for 20 "a browser" test -s "$WORK/browser"
BROWSER=$(cat "$WORK/browser")

late_clock && export LATE
make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
if [ "$task" = receipt ]; then
	. tests/net/device/network.bash
	say 'contact = "atelier@example.org"' >>"$WORK/alpha/tracd.conf"
	start_public_hub hub
	make_node workshop beta --commune 31555
	start beta
elif [ "$task" = shipment ]; then
	make_node workshop beta --title 'Atelier du Lot' --commune 46042
	start beta
fi
start alpha
[ "$task" != receipt ] || wait_for 60 "alpha has the address of the pages" knows_pages alpha
HOME_DIR=$WORK/alpha PID=$(pid_of alpha)
if [ "$task" != stick ] && [ "$task" != settings ]; then
	open_web alpha
elif ! unshare -rmn true 2>/dev/null; then
	say "not possible: this machine gives no namespaces"
	exit 0
elif [ "$task" = stick ]; then
	open_island
else
	HOME_DIR=$WORK/solo   # the script creates this node
	mkdir -m 700 "$WORK/run"
	RUN=$WORK/run open_web_with_drives solo
fi
next_port && ROOMS=127.0.0.1:$PORT   # two places at which a script may let tablets in
next_port && ROOMS+=" 127.0.0.1:$PORT"
export ROOMS ADDRESS BROWSER NPM HOME_DIR PID TRAC=$BIN/trac
status=0
TMPDIR=$WORK node "tests/web/$task.mjs" >"$WORK/said" 2>&1 || status=$?
# A script that kills tracd starts another one.
[ ! -s "$HOME_DIR/pid" ] || PIDS+=("$(cat "$HOME_DIR/pid")")
[ "$status" -eq 0 ] || fail "$task: $(cat "$WORK/said")"
say "$task: $(cat "$WORK/said")"
check_all
