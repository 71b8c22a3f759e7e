#!/usr/bin/env bash
# Builds the packages on each release of Debian, installs them on booted machines
# of that release and runs the stories there. The suite "container" tests the container image
# instead. Needs root or sudo.
# usage: run.sh BUILD SUITE...	(STAMP: what follows the version; STORIES: only these scripts)
set -euo pipefail
cd "$(dirname "$0")/../.."
BUILT=$(realpath -m "$1") KEPT=$(realpath -m "$1")/installed
# shellcheck source=/dev/null
HERE=$(. /etc/os-release && echo "$VERSION_CODENAME")
mkdir -p "$KEPT"	# by who runs this, who can then remove it
# the packages for the release of this machine hold the programs that make check has tested
if [ -z "${HAS_PACKAGES:-}" ]; then
	# The archive's usual compression takes a minute.
	XZ_OPT=-0 make dist BUILD="$BUILT" >"$KEPT/deb.log" 2>&1 ||
		{ tail -n 30 "$KEPT/deb.log"; exit 1; }
	tests/web/install.sh "$BUILT/npm"
	export HAS_PACKAGES=1
fi
if [ "$(id -u)" -ne 0 ]; then
	exec sudo env TMPDIR="${TMPDIR:-/var/tmp}" STAMP="$STAMP" HAS_PACKAGES="${HAS_PACKAGES:-}" \
		PATH="$PATH:/usr/sbin" STORIES="${STORIES:-}" "$PWD/tests/installed/run.sh" "$@"
fi
WORK=$(mktemp -d "${TMPDIR:-/var/tmp}/tracd-installed-XXXXXX")
shift
export KEPT WORK DIST=$BUILT/dist NPM=$BUILT/npm
export STORIES=${STORIES:-archive alone app network story}
. conf/machine.sh
trap 'rm -rf --one-file-system "$WORK"' EXIT

# build_on SUITE: puts the packages into $WORK/deb: those of this machine if it has that release
build_on() {
	mkdir "$WORK/deb"
	if [ "$1" = "$HERE" ]; then
		cp "$BUILT"/deb/*.deb "$WORK/deb"
	else
		conf/repo/build.sh "$KEPT" "$1" "$(dpkg --print-architecture)" "$WORK/deb"
	fi
	lintian --allow-root --fail-on error "$WORK"/deb/*.deb >"$WORK/lint.log" 2>&1 ||
		fail "$(tail -n 30 "$WORK/lint.log")"
}

# prepare SUITE: creates a machine that has what it takes from Debian, which it will not reach.
# Like a server, it does not install pkexec. The timers of tracd never elapse, because the stories
# start those units themselves.
prepare() {
	image "$1"
	machine debian "$1"
	cp -r "$WORK/deb" "$WORK/debian/srv"
	local timers=$WORK/debian/etc/systemd/system/tracd-.timer.d
	mkdir "$timers"
	printf '[Timer]\nOnCalendar=\nOnCalendar=2199-01-01\n' >"$timers/never.conf"
	run_in debian "${CLEAN[@]}" sh -ec 'systemctl mask apt-daily.timer apt-daily-upgrade.timer
		apt-get update
		apt-get install --yes --download-only /srv/deb/*.deb postgresql sudo
		apt-get install --yes --download-only --no-install-recommends \
			unattended-upgrades openssh-client openssh-server nginx
		printf "Package: pkexec\nPin: version *\nPin-Priority: -1\n" \
			>/etc/apt/preferences.d/server
		echo "Acquire::Retries 0;" >/etc/apt/apt.conf.d/90offline'
}

play() {
	echo "Debian $1: building the packages"
	build_on "$1"
	echo "ok      the packages are built, and lintian finds no error"
	prepare "$1"
	echo "Debian $1: machines boot, with nothing but loopback between them"
	for story in $STORIES; do
		# The archive needs at least the C library of the machine that built it.
		[ "$story:$1:$HERE" != archive:bookworm:trixie ] || continue
		unshare --net "tests/installed/$story.sh" "$1"
	done
}

passed=0 failed=0
# count COMMAND...: runs a command, and counts its steps
count() {
	set +e
	(set -e; "$@") 2>&1 | tee "$WORK/said"
	[ "${PIPESTATUS[0]}" -eq 0 ] || failed=$((failed + 1))
	passed=$((passed + $(grep -c '^ok ' "$WORK/said")))
	set -e
	rm -rf --one-file-system "${WORK:?}"/*
}
for suite; do
	case $suite in
	container) count tests/installed/container.sh ;;
	*) count play "$suite" ;;
	esac
done
printf '\n%d passed, %d failed\n' "$passed" "$failed"
[ "$failed" -eq 0 ] && [ "$passed" -gt 0 ]
