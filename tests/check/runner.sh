#!/bin/bash
# The test runner never counts a skipped check as a pass, and in CI accepts only the listed skips.
# No test runs an outdated program. FAST=1 selects the tests of the changed files.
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

# A sanitizer's report fails a test, although the test ignores the status of that process.
cc -I. -fsanitize=address,undefined -static-libasan -static-libubsan -o "$work/faulty" \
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

# In the following checks, git reports one changed file.
mkdir "$work"/build/{unit,sim,fuzz}
# selects FILE AREAS: a change of that file must select the network tests of exactly these areas
selects() {
	local areas
	printf '#!/bin/sh\n[ "%s" != diff ] || echo %s\n' "\$1" "$1" >"$work/bin/git"
	areas=$(PATH=$work/bin:$PATH tests/pick.sh changed "$work/build" | cut -d ' ' -f 2 |
		cut -d / -f 3 | sort -u | xargs)
	[ "$areas" = "$2" ] || tell tests/pick.sh "$1 selects \"$areas\", not \"$2\""
}
selects daemon/usb/import.c usb
selects proto/wire/event.proto 'record replication'
selects conf/data/words.tsv 'import record'
selects tests/bench/budgets.tsv speed
selects store/private/schema.sql privatedb
selects cli/workshop/labels/label.c labels
selects cli/app/form.js web
selects daemon/pages/verify/tree.js 'pages verify'
selects README.md ''
verdict
