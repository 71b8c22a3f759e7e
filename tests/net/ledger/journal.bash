# shellcheck shell=bash
# Shared by the tests of the journal. Source it after lib.sh.

export PYTHONDONTWRITEBYTECODE=1
HOLDING=$(need_built liar/tracd && cd "$BUILD/liar" && pwd)

# start_holding NAME: starts a tracd that commits its journal only when something asks for that
start_holding() { LIE=late BIN=$HOLDING start "$1"; }
is_pending() { [ -n "$(head -c 8 "$WORK/$1/store/journal" | tr -d '\0')" ]; }

GIFT=(record -q made_available maker=HP mode=donation department=81 recipient_type=final_user
	public=low_income commune=31555)
# give NAME SERIAL PERSON [FIELD=VALUE...]: records a hand-over, which stays in the journal
give() {
	trac "$1" "${GIFT[@]}" "serial=$2" "person=$3" "${@:4}"
	is_pending "$1" || fail "the journal of $1 is empty"
}
crash() {
	kill -KILL "$(pid_of "$1")"
	wait "$(pid_of "$1")" 2>/dev/null || true
}
# has_once NAME SERIAL [PERSON]: the node has exactly one hand-over of the device, to that person
has_once() {
	json_matches '[.devices[].events[] | select(.kind == "made_available")] | length == 1' \
		trac "$1" show "$2" --json || fail "$2 is lost or doubled"
	[ -z "${3:-}" ] || prints "$3" trac "$1" household "$2" || fail "$2 has lost its recipient"
}
has_alert() { prints "$2" trac "$1" status; }

# lock NAME: an sqlite3 shell holds the write lock of the private database, until unlock
lock() {
	coproc LOCKER { exec sqlite3 -cmd '.timeout 30000' "$WORK/$1/bench/private.db"; }
	PIDS+=("$LOCKER_PID")
	echo "BEGIN IMMEDIATE; SELECT 'locked';" >&"${LOCKER[1]}"
	read -r _ <&"${LOCKER[0]}"
}
unlock() {
	local pid=$LOCKER_PID
	echo .quit >&"${LOCKER[1]}"
	wait "$pid"
}

# build_obstacles: builds obstacles.c, and sets $PRELOAD.
build_obstacles() {
	if ! build_preload "$WORK/obstacles.so" tests/net/ledger/obstacles.c; then
		say "not possible: no compiler to build obstacles.c with"
		exit 0
	fi
	# shellcheck disable=SC2034
	PRELOAD=$WORK/obstacles.so
	export OBSTACLES=$WORK/obstacles
	mkdir "$OBSTACLES"
}
