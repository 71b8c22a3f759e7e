#!/usr/bin/env bash
# Runs the tests that pick.py prints, several at once, and prints a summary. The
# output of a test is shown if it fails. A test that exceeds the time limit is
# killed and counts as failed. A test that omits any of its checks counts as skipped. With CI=true
# it counts as failed instead, unless tests/allowed-skips.tsv lists the omission.
# A make command runs alone and without a time limit, because it writes to the build directory.
# usage: pick.py ... | run.sh
# AT_ONCE:  the number of concurrent tests. The default is two for each processor, and up to six
#           while processors are idle, because many tests wait.
# LIMIT:    the time limit of one test, in seconds (1800)
# DEADLINE: the time after which no test starts, in seconds since 1970
# GRACE:    how many seconds after the deadline the last tests are stopped, without a result (360)
# PASSED:   a file that lists the tests that have passed. They are not run again.
# V:        if set, the summary lists the slowest tests and the reason for each skip
# SLOWEST:  the number of tests whose CPU time is listed (5)
# BEGAN:    when the preceding build and source checks began, in seconds since 1970
set -u
cd "$(dirname "$0")/.." || exit 1
least=${AT_ONCE:-$(($(nproc) * 2))} most=${AT_ONCE:-$(($(nproc) * 6))} LIMIT=${LIMIT:-1800}
deadline=${DEADLINE:-} grace=${GRACE:-360} record=${PASSED:-/dev/null}
unset DEADLINE GRACE PASSED # Some tests run this script too.
count=0 passed=0 passed_before=0 skipped=0 late=0 omitted_tests=0 failed=() stopped=()
declare -A name=() began=() log=() limit=()   # running tests, by process id
logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT
touch "$logs"/{times,skipped}
# Tests run in their own process groups, which do not receive Ctrl-C.
stop() {
	trap '' INT TERM HUP
	for pid in $(jobs -p); do kill -TERM "$pid" 2>/dev/null; done
	wait
	exit 130
}
trap stop INT TERM HUP

# pause: ends when a test has, or after a moment; true if half a processor was idle all that time
pause() {
	local before after pid
	read -ra before </proc/stat
	for _ in {1..8}; do
		for pid in "${!name[@]}"; do
			[ ! -e "${log[$pid]}.cpu" ] || { finish "$pid"; return 1; }
		done
		# The timeout of "read -t" could abort the trap, and leave the tests running.
		sleep 0.05
	done
	read -ra after </proc/stat
	[ $((after[4] - before[4])) -ge 20 ]   # hundredths of a second
}

is_late() { [[ $deadline && $EPOCHSECONDS -ge $deadline ]]; }
wait_for_all() { while [ "${#name[@]}" -gt 0 ]; do pause; done; }
wait_for_place() {
	until [ "${#name[@]}" -lt "$least" ]; do
		if pause && [ "${#name[@]}" -lt "$most" ]; then break; fi
	done
}

# start NAME SECONDS BUILD COMMAND...: starts a test with that time limit; 0 means none
start() {
	count=$((count + 1))
	(
		wrapper=()
		[[ $3 != */san ]] || wrapper=(tests/sanitized.sh)
		trap 'kill -INT $! && wait; exit 130' TERM HUP
		BUILD=$3 timeout -k 10 "$2" "${wrapper[@]}" "${@:4}" &
		wait $!
		status=$?
		times >"$logs/$count.cpu"
		exit "$status"
	) >"$logs/$count" 2>&1 </dev/null &
	name[$!]=$1 began[$!]=$SECONDS log[$!]=$logs/$count limit[$!]=$2
}

# run BUILD COMMAND...: starts a test when there is a free place, unless it need not or cannot run
run() {
	# The name is also the command that repeats the test.
	local test=${*:2} seconds=$LIMIT
	[[ $1 = build || $test = *"$1"* ]] || test="BUILD=$1 $test"
	if [[ $record != /dev/null ]] && grep -qsxF -- "$test" "$record"; then
		passed=$((passed + 1)) passed_before=$((passed_before + 1))
	elif [ "$2" = make ]; then
		wait_for_all
		start "$test" 0 "$@"
		wait_for_all
	elif is_late || { wait_for_place; is_late; }; then
		late=$((late + 1))
	else
		if [[ $deadline ]] && ((deadline + grace - EPOCHSECONDS < LIMIT)); then
			seconds=$((deadline + grace - EPOCHSECONDS))
		fi
		start "$test" "$seconds" "$@"
	fi
}

# omissions LOG: prints what a test has not checked, according to its own words or to cmocka
omissions() {
	sed -En '/^(missing|not possible):/p; s/^\[  SKIPPED \] ([a-z_0-9]+)$/skipped: \1/p' "$1" |
		sort -u
}

# are_allowed TEST: true if the list has each of the test's omissions on standard input
are_allowed() {
	awk -F '\t' -v test="$1" '
		NR == FNR { if (!/^#/ && index(test, $1)) allowed[$2]; next }
		{ for (text in allowed) if (index($0, text)) next; exit 1 }
	' tests/allowed-skips.tsv -
}

# finish PID: prints the result of a test that has ended
finish() {
	local pid=$1 seconds=${limit[$1]} status took omitted timed_out=
	wait "$pid"
	status=$?
	took=$((SECONDS - began[$pid])) omitted=$(omissions "${log[$pid]}")
	[[ ! $status =~ ^(124|137)$ ]] || ((seconds == 0 || took < seconds)) || timed_out=1
	# Only the deadline gives a test less time than LIMIT.
	if [[ $timed_out && $seconds -lt $LIMIT ]]; then
		stopped+=("${name[$pid]}")
		printf 'stopped %-44s %3d s\n' "${name[$pid]}" "$took"
	elif [ "$status" -ne 0 ]; then
		failed+=("${name[$pid]}")
		printf 'FAILED  %-44s %3d s\n' "${name[$pid]}" "$took"
		grep -m 1 -B 3 -A 56 '^FAILED: ' "${log[$pid]}" || tail -n 60 "${log[$pid]}"
		[ -z "$timed_out" ] || echo "The test was stopped at the time limit of $LIMIT s."
	elif [ -z "$omitted" ]; then
		passed=$((passed + 1))
		echo "${name[$pid]}" >>"$record"
		printf 'ok      %-44s %3d s\n' "${name[$pid]}" "$took"
		grep -i '^note:' "${log[$pid]}" | sed 's/^/          /'
	elif [ "${CI:-}" = true ] && ! are_allowed "${name[$pid]}" <<<"$omitted"; then
		failed+=("${name[$pid]}")
		printf 'FAILED  %-44s %3d s\n' "${name[$pid]}" "$took"
		printf '%s\n' "$omitted" "CI accepts only the skips in tests/allowed-skips.tsv."
	else
		skipped=$((skipped + 1))
		printf 'skipped %-44s %3d s\n' "${name[$pid]}" "$took"
		awk -v test="${name[$pid]}" '{ print $0 "\t" test }' <<<"$omitted" >>"$logs/skipped"
	fi
	tail -n 1 "${log[$pid]}.cpu" | awk -F '[ms ]+' -v what="$took s  ${name[$pid]}" \
		'{ printf "%6.1f s of %s\n", $1 * 60 + $2 + $3 * 60 + $4, what }' \
		>>"$logs/times"
	unset "name[$pid]"
}

minutes() { printf '%d min %02d s' $(($1 / 60)) $(($1 % 60)); }

print_details() {
	printf '\nTests that used the most CPU time (CPU time of elapsed time):\n'
	sort -rn "$logs/times" | head -n "${SLOWEST:-5}"
	printf 'The tests took %s, and %s s of CPU time.\n' "$(minutes "$SECONDS")" \
		"$(awk '{ sum += $1 } END { printf "%.0f", sum }' "$logs/times")"
	[ "$skipped" -gt 0 ] || return 0
	printf '\nTests that skipped some or all of their checks, by reason:\n'
	sort "$logs/skipped" |
		awk -F '\t' '$1 != reason { print "  " (reason = $1) } { print "      " $2 }'
}

print_unfinished() {
	[ "$passed_before" = 0 ] ||
		echo "Passed in an earlier run on this tree, and not repeated: $passed_before"
	[ ${#stopped[@]} = 0 ] || echo "Stopped at the deadline, without a result: ${#stopped[@]}"
	[ $((late + omitted_tests)) = 0 ] ||
		echo "Not started: $((late + omitted_tests)) ($late after the deadline," \
			"$omitted_tests too long). make check-all runs all tests."
}

summarize() {
	[ -z "${V:-}" ] || print_details
	if [ ${#failed[@]} -gt 0 ]; then
		printf '\nTests that failed (their output is above). These commands repeat them:\n'
		printf '  %s\n' "${failed[@]}" | sort
	fi
	local start=${BEGAN:-$((EPOCHSECONDS - SECONDS))}
	printf '\nThe run took %s.\n' "$(minutes $((EPOCHSECONDS - start)))"
	print_unfinished
	printf '%d passed, %d failed, %d skipped\n' "$passed" "${#failed[@]}" "$skipped"
	[[ $skipped = 0 || ${V:-} ]] ||
		echo "Skipped tests need root, namespaces or files that are missing here; V=1 says which."
}

mapfile -t tests
for test in "${tests[@]}"; do
	# shellcheck disable=SC2086  # a line is a command without blanks in its words
	case $test in
	'# '*) echo "${test#'# '}" ;;
	'- '*) omitted_tests=$((omitted_tests + 1)) ;;
	*) run $test ;;
	esac
done
wait_for_all
summarize
[ ${#failed[@]} -eq 0 ] && [ "$passed" -gt 0 ]
