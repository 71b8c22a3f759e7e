# shellcheck shell=bash
# Makes a test independent of the machine's proxy and date. tests/net/lib.sh sources this file. A
# test that does not use lib.sh sources it from the project's root, before it does anything else.

export no_proxy=localhost,127.0.0.1,127.0.0.0/8,::1${no_proxy:+,$no_proxy}
export NO_PROXY=$no_proxy

# Every Python script of a test can import the modules of tests/lib, such as driver.py.
export PYTHONPATH=$PWD/tests/lib PYTHONDONTWRITEBYTECODE=1

# Network tests and loops begin at this time, so that their fixed dates never expire. The day is the
# same from UTC-11 to UTC+12. Some tests go back five weeks, but not before CLOCK_RELEASED_MS.
FIXED_TIME=2027-01-15T11:00:00Z

# build_preload FILE SOURCE...: builds a library for LD_PRELOAD, which includes the test's clock
build_preload() {
	# shellcheck disable=SC2086  # GCC and FIXED_CLOCK may have several words
	${GCC:-gcc} -D_GNU_SOURCE -I. ${FIXED_CLOCK:-} -shared -fPIC -o "$@" tests/fixed_clock.c -ldl
}

# with_real_clock COMMAND...: for builds and downloads, which compare dates with the outside
with_real_clock() { env -u LD_PRELOAD "$@"; }

# restart_with_fixed_clock ARGUMENT...: replaces this shell, because it reads the clock too
restart_with_fixed_clock() {
	local script directory offset
	script=$(readlink /proc/$$/fd/255) || return 0
	# The demo, the benchmarks and a network that stays up after its test have the real clock.
	[[ $script -ef tests/loops/loop.sh || $script -ef tests/stored/make.sh ||
		$script = "$(pwd -P)"/tests/net/*/*.sh ]] || return 0
	[ -z "${KEEP:-}" ] || return 0
	# The path of a preloaded library can have no space, and other users must be able to read it.
	directory=$(mktemp -d /tmp/trac-clock-XXXXXX)
	chmod 755 "$directory"
	( (trap '' INT TERM HUP && tail --pid=$$ -f /dev/null; rm -r "$directory") &>/dev/null &) </dev/null
	offset=$(($(date -d $FIXED_TIME +%s) - ${EARLIER_S:-0} - EPOCHSECONDS))
	export FIXED_CLOCK="-DREAL_START_S=$EPOCHSECONDS -DOFFSET_S=$offset"
	(umask 022 && build_preload "$directory/fixed.so") || exit
	LD_PRELOAD=$directory/fixed.so exec "$BASH" "$script" "$@"
}

# A sanitizer's report also fails a test that was started without run.sh.
if [[ ${BUILD:-} = */san && -z ${SANITIZER_REPORTS:-} && -f /proc/$$/fd/255 ]]; then
	exec tests/sanitized.sh "$BASH" "$(readlink /proc/$$/fd/255)" "$@"
fi
[ "${FIXED_CLOCK:-}" ] || restart_with_fixed_clock "$@"
