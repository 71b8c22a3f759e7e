# shellcheck shell=bash
# Debian machines in containers, in which packages are built and tried. An image is created once
# per release and kept in $KEPT; a machine is a copy of it in $WORK. Everything runs as root.
CLEAN=(env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8
	DEBIAN_FRONTEND=noninteractive)
declare -A BOOTED=() INIT=()

fail() {
	printf 'FAILED  %s\n' "$*" >&2
	exit 1
}

# wait_for WHAT COMMAND...: repeats the command until it succeeds, for at most 90 s
wait_for() {
	local what=$1 end=$((SECONDS + 90))
	shift
	until "$@" >/dev/null 2>&1; do
		[ "$SECONDS" -lt "$end" ] || { echo "not within 90 s: $what"; return 1; }
		read -rt 0.05 <> <(:) || true
	done
}

# image SUITE: creates $KEPT/debian-SUITE.tar, that release of Debian as an administrator knows it
image() {
	local tar=$KEPT/debian-$1.tar
	[ ! -s "$tar" ] || return 0
	mmdebstrap --quiet --format=tar --variant=apt \
		--include=systemd,systemd-sysv,dbus,man-db,wget "$1" "$tar.part" || fail "no image of $1"
	mv "$tar.part" "$tar"
}

# compiler_cache: prints the directory of ccache for builds in containers. Debian 13's packages
# and the container image compile the same files in the same directory, but in different locales.
compiler_cache() {
	local directory=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/ccache-containers
	mkdir -p "$directory"
	printf 'sloppiness = locale\nmax_size = 500M\n' >"$directory/ccache.conf"
	echo "$directory"
}

# compiler_home COMPILER: prints the directory in which that GCC is installed. Debian 12 and 13 have
# no GCC 16, so their machines borrow this directory, as /opt/gcc.
compiler_home() {
	local internal
	internal=$("$1" -print-file-name=) || fail "this build needs GCC 16 as $1"
	realpath "$internal/../../../.."
}

# machine NAME SUITE: copies the image to $WORK/NAME
machine() {
	mkdir "$WORK/$1"
	tar -C "$WORK/$1" -xf "$KEPT/debian-$2.tar"
}

# Without systemd on the host, the container needs its own control groups from here.
enter_groups() {
	local top part
	while read -r top; do
		mkdir "$top/$1" 2>/dev/null || continue
		for part in cpuset.cpus cpuset.mems; do
			[ ! -e "$top/$part" ] || cat "$top/$part" >"$top/$1/$part"
		done
		echo "$BASHPID" >"$top/$1/cgroup.procs"
	done < <(findmnt -nrt cgroup,cgroup2 -o TARGET)
}
leave_groups() {
	findmnt -nrt cgroup,cgroup2 -o TARGET | while read -r top; do
		[ ! -d "$top/$1" ] || find "$top/$1" -depth -type d -exec rmdir {} +
	done
}

# contain NAME OPTION...: replaces this shell by the container
contain() {
	local name=$1 alone=()
	shift
	if [ ! -d /run/systemd/system ]; then
		alone=(--register=no --keep-unit)
		enter_groups "tracd-$$-$name"
	fi
	exec systemd-nspawn --quiet "${alone[@]}" --machine="tracd-$$-$name" -D "$WORK/$name" \
		--resolv-conf=copy-host --timezone=off --link-journal=no "$@"
}

is_up() {
	INIT[$1]=$(pgrep -P "${BOOTED[$1]}" | head -n 1)
	case $(at "$1" systemctl is-system-running) in running | degraded) ;; *) return 1 ;; esac
}

# run_in NAME OPTION... COMMAND...: runs a command in a machine without booting
# it, with the network of the host
run_in() {
	local name=$1
	shift
	(contain "$name" --pipe "$@") >"$WORK/$name.log" 2>&1 </dev/null ||
		fail "$(tail -n 30 "$WORK/$name.log")"
	leave_groups "tracd-$$-$name"
}

# boot NAME [OPTION...]: boots the machine and waits until systemd has started everything
boot() {
	(contain "$@" --boot) >"$WORK/$1.log" 2>&1 </dev/null &
	BOOTED[$1]=$!
	wait_for "$1 boots" is_up "$1" || fail "$(tail -n 5 "$WORK/$1.log")"
}

# at NAME COMMAND...: runs a command as root on the booted machine
at() {
	local name=$1
	shift
	nsenter -t "${INIT[$name]}" -a "${CLEAN[@]}" "$@"
}

# Powers off all booted machines by their process ids; one that is still booting
# may ignore it.
power_off() {
	local name
	for name in "${!BOOTED[@]}"; do
		kill -s RTMIN+4 "${INIT[$name]:-}" 2>/dev/null || kill "${BOOTED[$name]}" 2>/dev/null || true
		wait_for "$name is off" is_gone "${BOOTED[$name]}" || kill -KILL "${BOOTED[$name]}"
		wait "${BOOTED[$name]}" 2>/dev/null || true
		leave_groups "tracd-$$-$name"
	done
}
is_gone() { ! kill -0 "$1"; }
