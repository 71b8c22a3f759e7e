#!/bin/sh
# Provides the named Debian packages. With apt, it installs the missing ones, as root or with sudo.
# Without apt, it looks for them as conf/packages.tsv describes, and fails if any is missing.
# usage: packages.sh [--check] NAME...    --check installs nothing, even with apt
#        A NAME that ends with .deb is a file, and is always installed.
set -eu
table=$(dirname "$0")/packages.tsv
wait_s=1800 # A new desktop holds apt's locks for many minutes while it updates itself.

has() { command -v "$1" >/dev/null; }
is_installed() { dpkg-query -W -f '${Status}' "$1" 2>/dev/null | grep -q 'ok installed'; }

# look_up PACKAGE: sets $kind and $name, which are empty for a package that is not in the table
look_up() {
	row=$(awk -F '\t' -v package="${1%:*}" '$2 == package { print $3, $4 }' "$table")
	kind=${row% *} name=${row#* }
}

# find_requirement: succeeds if the system has what look_up() described, and sets $what to its name
# shellcheck disable=SC2086  # CC and CPPFLAGS may have several words
find_requirement() {
	case $kind in
	program) what="the program $name" && has "$name" ;;
	pkg-config) what="the library $name" && "${PKG_CONFIG:-pkg-config}" --exists "$name" ;;
	header) what="the header $name" && echo "#include <$name>" | ${CC:-gcc} ${CPPFLAGS:-} -E - ;;
	python) what="the Python module $name" && /usr/bin/python3 -c "import $name" ;;
	path) what="$(printenv "$name") (make $name=PATH overrides it)" && [ -e "$(printenv "$name")" ] ;;
	esac >/dev/null 2>&1
}

# check PACKAGE...: names each missing requirement, and fails if there is one
check() {
	report='' unknown=''
	for package; do
		look_up "$package"
		[ -n "$kind" ] || unknown="$unknown $package"
		find_requirement || report="$report\n  $what; on Debian: $package"
	done
	[ -z "$unknown" ] || echo "Without apt, these Debian packages cannot be checked:$unknown" >&2
	[ -n "$report" ] || return 0
	printf 'This machine lacks:%b\n' "$report" >&2
	if has apt-get; then
		echo "To install what is missing, run: make packages" >&2
	else
		echo "Install these with your system's package manager, then repeat the command." >&2
	fi
	return 1
}

apt() {
	$as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive ${offline:+SYSTEMD_OFFLINE=1} \
		apt-get -qq -o DPkg::Lock::Timeout=$wait_s "$@"
}

# apt waits for the lock of dpkg, but not for that of its lists. A broken source, such as the DVD of
# the installation, must not prevent an installation from the other sources.
update_lists() {
	waited=0
	until output=$(apt update 2>&1); do
		if [ "${output#*lists/lock}" = "$output" ] || [ "$waited" -ge "$wait_s" ]; then
			printf '%s\n' "$output" >&2
			echo "warning: apt could not update all its sources; trying the others" >&2
			return
		fi
		[ "$waited" -gt 0 ] || echo "waiting until another program has updated the list of packages"
		sleep 2
		waited=$((waited + 2))
	done
}

# show_progress: reads the status lines of apt, and shows them on one line of a terminal
show_progress() {
	[ -t 1 ] || { cat >/dev/null; return; }
	while IFS=: read -r kind _ percent _; do
		case $kind in
		dlstatus) step=downloading ;;
		pmstatus) step=unpacking ;;
		*) continue ;;
		esac
		printf '\033[A\r%s: %s, %s %%\033[K\n' "$title" "$step" "${percent%.*}"
	done
	printf '\033[A\r%s\033[K\n' "$title"
}

# install_packages PACKAGE...: shows the output of apt only if it fails, or with V=1
install_packages() {
	[ -z "${V:-}" ] || { apt install -y --no-install-recommends "$@"; return; }
	log=$(mktemp)
	# sudo closes other file descriptors, so the status shares standard output with dpkg.
	{
		apt install -y --no-install-recommends -o APT::Status-Fd=1 "$@" 2>&1 &&
			echo installed
	} | tee "$log" | show_progress
	[ "$(tail -n 1 "$log")" = installed ] && result=0 || result=100
	[ "$result" = 0 ] || grep -Ev '^(dl|pm)status:' "$log" >&2
	rm "$log"
	return "$result"
}

# refuse REASON PACKAGE...: prints the command that an administrator must run, and fails
refuse() {
	echo "Debian packages are missing. $1 Run this as root, then repeat your command:" >&2
	shift
	printf '  apt-get update && apt-get install --no-install-recommends' >&2
	for package; do
		case $package in
		*.deb) printf ' "%s"' "$package" ;;
		*) printf ' %s' "$package" ;;
		esac
	done >&2
	echo >&2
	exit 1
}

# The tests start their own servers, so the services of these packages stay stopped and disabled.
# A package that the machine already has is left as it is.
absent_servers() {
	for server in openssh-server postgresql-common podman prometheus; do
		is_installed $server || echo $server
	done
}
disable_services() {
	dpkg-query --listfiles "$1" |
		sed -En 's,.*/systemd/system/([^/@]*\.(service|socket|timer))$,\1,p' |
		xargs $as_root systemctl --quiet disable
}

if [ "${1:-}" = --check ]; then
	shift
	check "$@"
	exit
elif ! has apt-get || ! has dpkg-query; then
	check "$@"
	exit
fi

# The missing packages replace the arguments. An icon set or a font may be anywhere.
for package; do
	shift
	look_up "$package"
	is_installed "$package" || { [ "$kind" = path ] && find_requirement; } || set -- "$@" "$package"
done
[ $# -gt 0 ] || exit 0
if [ -n "${V:-}" ] || [ $# -eq 1 ]; then
	title="Installing $*"
else
	title="Installing $# Debian packages"
fi
as_root='' offline=''
if [ "$(id -u)" -ne 0 ]; then
	has sudo || refuse "This machine has no sudo." "$@"
	sudo true || refuse "You may not use sudo on this machine." "$@"
	as_root=sudo
fi
echo "$title"
update_lists
case " $* " in *" openssh-server "* | *" postgresql "* | *" podman "* | *" prometheus "*) offline=1 ;; esac
servers=$(absent_servers) status=0
install_packages "$@" || status=$?
for server in $servers; do
	if is_installed "$server" && has systemctl; then disable_services "$server"; fi
done
exit "$status"
