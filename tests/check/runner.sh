#!/bin/bash
# The test runner never counts a skipped check as a pass, and in CI accepts only the listed skips.
# It keeps a deadline, and resumes after an interruption. No test runs an outdated program.
# usage: runner.sh [ROOT]
. "$(dirname "$0")/lib.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/replication"

# expect SUMMARY CI NAME SCRIPT: runs a test that passes, and one with that name and script
expect() {
	printf '#!/bin/bash\n%s\n' "$4" >"$work/$3"
	chmod +x "$work/$3"
	printf 'build %s\n' true "$work/$3" | CI=$2 tests/run.sh >"$work/out"
	local status=$?
	grep -qx "$1" "$work/out" || tell tests/run.sh "not \"$1\" for $4: $(cat "$work/out")"
	[[ $1 = *" $status failed"* ]] || tell tests/run.sh "exit status $status after \"$1\""
}

expect '1 passed, 0 failed, 1 skipped' '' a 'echo "missing: a browser"'
expect '1 passed, 0 failed, 1 skipped' '' a 'echo "[  SKIPPED ] a_unit_test"'
expect '1 passed, 1 failed, 0 skipped' true a 'echo "not possible: no namespaces"'
expect '1 passed, 0 failed, 1 skipped' true replication/host-names.sh 'echo "missing: libnss-mdns"'
expect '1 passed, 1 failed, 0 skipped' true replication/host-names.sh \
	'printf "missing: %s\n" libnss-mdns curl'
expect '1 passed, 1 failed, 0 skipped' true a 'echo "missing: libnss-mdns"'

# run_list LINE...: runs these lines one at a time, and leaves the exit status in $status
run_list() {
	printf '%s\n' "$@" | AT_ONCE=1 tests/run.sh >"$work/out"
	status=$?
}
# printed STATUS TEXT...: the last run must have ended with that status, and printed each text
printed() {
	local text
	[ "$status" = "$1" ] || tell tests/run.sh "exit status $status after: $(cat "$work/out")"
	for text in "${@:2}"; do
		grep -qF -- "$text" "$work/out" || tell tests/run.sh "no \"$text\": $(cat "$work/out")"
	done
}

# A test that was not started, or was stopped at the deadline, has not passed.
DEADLINE=$EPOCHSECONDS run_list 'build true' '- true'
printed 1 'Not started: 2 (1 after the deadline, 1 ' '0 passed, 0 failed, 0 skipped'
DEADLINE=$((EPOCHSECONDS + 6)) GRACE=1 run_list 'build true' 'build sleep 600' 'build false'
printed 0 'without a result: 1' 'Not started: 1 ' '1 passed, 0 failed, 0 skipped'
# The deadline excuses neither a test that hangs, nor one that returns the status of timeout.
printf '#!/bin/sh\nexit 124\n' >"$work/a"
DEADLINE=$((EPOCHSECONDS + 600)) LIMIT=1 run_list 'build sleep 600'
printed 1 'time limit of 1 s' '0 passed, 1 failed, 0 skipped'
DEADLINE=$((EPOCHSECONDS + 600)) run_list "other $work/a"
printed 1 "  BUILD=other $work/a" '0 passed, 1 failed, 0 skipped'

# An interruption ends the running test. The next run repeats all but the tests that have passed.
cat >"$work/a" <<END
#!/bin/bash
echo "\$1" >>"$work/ran"
case \$1 in
fails) exit 1 ;;
skips) echo "missing: a browser" ;;
hangs) [ -e "$work/resumed" ] || { echo \$\$ >"$work/fifo"; exec sleep 600; } ;;
esac
END
mkfifo "$work/fifo"
list=("build $work/a "{passes,fails,skips,hangs})
printf '%s\n' "${list[@]}" | CI='' PASSED=$work/passed AT_ONCE=1 tests/run.sh >/dev/null &
read -r hanging <"$work/fifo"
kill -TERM $!
timeout 90 tail --pid="$hanging" -f /dev/null ||
	{ tell tests/run.sh "an interruption does not end the tests" && kill "$hanging"; }
wait
touch "$work/resumed"
CI='' PASSED=$work/passed run_list "${list[@]}"
printed 1 'not repeated: 1' '2 passed, 1 failed, 1 skipped'
[ "$(xargs <"$work/ran")" = 'passes fails skips hangs fails skips hangs' ] ||
	tell tests/run.sh "resumes wrongly: $(xargs <"$work/ran")"

# A sanitizer's report fails a test, although the test ignores the status of that process.
gcc -I. -fsanitize=address,undefined -static-libasan -static-libubsan -o "$work/faulty" \
	proto/base/arena.c -x c - <<'END'
#include "proto/base/arena.h"
int main(int argc, char **argv)
{
	struct arena *a = arena_create(64, 64);
	char *first = arena_alloc(a, 8);
	arena_alloc(a, 8);
	first[*argv[1] == 'o' ? 8 : 7] = 1 << (*argv[1] == 's' ? 40 : 0);
	arena_destroy(a);
}
END
printf '#!/bin/sh\n%s "$@" || true\n' "$work/faulty" >"$work/a"
[[ $(printf "build/san $work/a %s\n" none overflow shift | tests/run.sh) = *'1 passed, 2 failed'* ]] ||
	tell tests/run.sh "misses a sanitizer's report"

# A test's folder must outlast a detached process that still writes to it.
mkdir -p "$work/build/bin"
late=$(BUILD=$work/build TMPDIR=$work bash 2>&1 <<'END'
. tests/net/lib.sh
setsid -f sh -c "sleep 0.5; echo stopped >$WORK/log && echo $WORK"
END
)
[[ $late = "$work"/trac-* && ! -e $late ]] ||
	tell tests/net/lib.sh "removes a folder too early, or never: $late"

# In these two, git and make are the test's own: first without a history, then without a build.
mkdir "$work/bin"
ln -s /bin/false "$work/bin/make"
ln -s /bin/false "$work/bin/git"
released="export PATH=$work/bin:\$PATH XDG_CACHE_HOME=$work TMPDIR=$work BUILD=$work/build
	. tests/net/lib.sh; need_released"
expect '1 passed, 0 failed, 1 skipped' '' a "$released"
rm "$work/bin/git"
cat >"$work/bin/git" <<'END'
#!/bin/sh
[ "$1" != archive ] || tar -c Makefile
END
chmod +x "$work/bin/git"
expect '1 passed, 1 failed, 0 skipped' '' a "$released"

# run_outdated BUILD: runs a test that needs the lying daemon, with a build of old programs
run_outdated() {
	mkdir -p "$1"/{bin,liar}
	touch -d 2000-01-01 "$1"/liar/tracd "$1"/bin/{tracd,tracd-net,tracd-http}
	ALL_BUILT='' BUILD=$1 TMPDIR=$work bash -c '. tests/net/lib.sh; need_built liar/tracd' 2>&1
}
[[ $(run_outdated "$work/build") = *"outdated in $work/build: liar/tracd"* ]] ||
	tell tests/net/lib.sh "accepts an outdated program"
[[ $(run_outdated "$work/san") = *"bin/tracd"*"make sanitized" ]] ||
	tell tests/net/lib.sh "accepts an outdated sanitized build"
while read -r file; do
	tell "$file" "call need_built for the test programs that it runs"
done < <(grep -rlE '[$]BUILD/(liar|loops|bench|soak|callgrind|unit|sim|fuzz)' \
	tests/{net,loops,soak} | xargs grep -L need_built)

verdict
