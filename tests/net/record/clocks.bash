# shellcheck shell=bash
# Shared by the tests of wrong clocks: each node has a clock that can be set while it runs.

build_preload "$WORK/clock.so" tests/lab/clock.c ||
	{ say "not possible: no compiler to build the clock with"; exit 0; }
# shellcheck disable=SC2034
DAY=86400 YEAR=$((365 * 86400))
DONOR=21310555400017

# set_clock SECONDS NAME...: puts the clocks of these nodes so far ahead
set_clock() {
	local name shift bytes=
	for shift in {0..56..8}; do printf -v bytes '%s\\x%02x' "$bytes" $(($1 >> shift & 255)); done
	for name in "${@:2}"; do
		printf '%b' "$bytes" 1<>"$WORK/$name.clock"
		# shellcheck disable=SC2004  # lib.sh declares an associative array
		CLOCK[$name]="env CLOCK_FILE=$WORK/$name.clock LD_PRELOAD=$WORK/clock.so"
	done
}
# restart_at SECONDS NAME...: stops the nodes if they run, and starts them with that clock
restart_at() {
	local name
	for name in "${@:2}"; do [ ! -S "$WORK/$name/tracd.sock" ] || stop "$name"; done
	set_clock "$@"
	# shellcheck disable=SC2086  # the clock is a command of several words
	for name in "${@:2}"; do start "$name" ${CLOCK[$name]}; done
}
# look_at_clock NAME: makes the node examine its clock now, instead of within ten seconds
look_at_clock() { trac "$1" reload >/dev/null; }

# has_clock_alert NAME [TEXT]
has_clock_alert() { look_at_clock "$1" && prints "\"clock: .*${2:-}" trac "$1" status --json; }
is_calm() { ! has_clock_alert "$1"; }
# agrees NAME: true if the node has compared its clock, and has nothing to report
agrees() {
	is_calm "$1" && json_matches '.clock_ahead_ms | . != null and fabs < 60000' trac "$1" status --json
}

# arrive NAME SERIAL [FIELD=VALUE...]: records an arrival, which the clock dates
arrive() {
	trac "$1" record --quiet received "$2" maker=HP device_type=laptop donor=$DONOR \
		donor_type=local_authority "${@:3}"
}
# wipe NAME SERIAL RESULT
wipe() {
	trac "$1" record --quiet data_erased "$2" "medium.serial=WD$2" medium.type=ssd level=purge \
		technique=block_erase tool=nwipe verification=full "verification_result=$3" "result=$3"
}
# give NAME SERIAL
give() {
	trac "$1" record --quiet given "$2" recipient_type=final_user public=low_income \
		department=31 "person=Camille Exemple"
}
# hand_over NAME SERIAL: records the whole way of a device to a household
hand_over() {
	arrive "$@"
	wipe "$@" success
	trac "$1" record --quiet refurbished_declared "$2" 2>/dev/null
	give "$@" 2>/dev/null
}
# certify NAME [OPTION...]: signs a certificate for the year of the first events
FIRST_YEAR=$(date +%Y)
certify() {
	trac "$1" certificate --donor $DONOR --year "$FIRST_YEAR" -o "$WORK" --json "${@:2}"
}
knows_recipient() { prints Camille trac "$1" household "$2"; }
