#!/bin/bash
# `make install DESTDIR=` must give a tree that systemd accepts: valid units,
# users and folders, and a security exposure of at most 1.5.
# usage: systemd.sh BUILD [ROOT]
build=${1:?usage: systemd.sh BUILD [ROOT]}
case $build in /*) ;; *) build=$PWD/$build ;; esac
shift
. "$(dirname "$0")/lib.sh"
need systemd-analyze

exposure_max=15		# in tenths
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
units=$tree/usr/lib/systemd/system

# systemd-analyze needs the units of the machine in the tree, and the programs that ours call.
mkdir -p "$tree"/{bin,etc} "$tree"/usr/lib/systemd
cp -r /usr/lib/systemd/system "$tree"/usr/lib/systemd/
cp /bin/sh /bin/grep "$tree"/bin/
if ! ${MAKE:-make} -s install DESTDIR="$tree" BUILD="$build" >"$tree"/out 2>&1; then
	cat "$tree"/out >&2
	tell Makefile "make install DESTDIR=$tree has failed"
	exit 1
fi

# systemd-analyze may return 0 although it prints errors
said=$(systemd-analyze verify --man=no --root="$tree" tracd.service tracd-backup.timer \
	tracd-alert.timer tracd-publish.timer tracd-copy.service tracd-sql.service \
	tracd-api.service tracd-inbox.service tracd-copy-drive.service 2>&1) ||
	told=1
[ -z "$said" ] || tell systemd "$said"

# what the manual says to enable starts with the machine
while read -r unit; do
	systemctl --root="$tree" enable "$unit" >/dev/null 2>&1
	[ "$(systemctl --root="$tree" is-enabled "$unit")" = enabled ] ||
		tell "systemd/$unit.service" "systemctl enable does not enable it: it needs [Install]"
done < <(sed -n 's/.*systemctl enable --now //p' "$root"/doc/man/*)

for unit in tracd.service tracd-backup.service tracd-publish.service tracd-api.service \
	tracd-inbox.service; do
	said=$(systemd-analyze security --offline=true --threshold=$exposure_max \
		"$units/$unit" 2>&1) ||
		tell "systemd/$unit" "$(echo "$said" | grep '✗'; echo "more than $exposure_max")"
	echo "$said" | tail -n 1
done

# Without systemd, tracd-run must run the commands and conditions of the timers' services.
script=$(tr -d '"' <systemd/tracd-run.sh |
	sed 's|[$]home|/var/lib/tracd|g; s|[$]backups|/var/backups/tracd|g')
while read -r command; do
	[[ $script = *"$command"* ]] || tell systemd/tracd-run.sh "it does not run: $command"
done < <(sed -En 's|^Exec[A-Za-z]*=[^ ]*/||p' \
	systemd/tracd-{backup,copy-drive,publish,alert}.service |
	sed 's| --home /var/lib/tracd||' | tr -d '"')

# The copy to another disk does not depend on the result of the local backup.
[ "$(sed -En 's/^On(Success|Failure)=//p' systemd/tracd-backup.service | uniq -d)" ] ||
	tell systemd/tracd-backup.service "OnSuccess and OnFailure differ"

said=$(systemd-sysusers --root="$tree" "$tree"/usr/lib/sysusers.d/tracd.conf 2>&1)
grep -q '^tracd:' "$tree"/etc/passwd || tell systemd/tracd.sysusers "made no user: $said"
if [ "$(id -u)" -eq 0 ]; then
	said=$(systemd-tmpfiles --create --root="$tree" "$tree"/usr/lib/tmpfiles.d/tracd.conf 2>&1)
	[ -d "$tree"/var/lib/tracd ] || tell systemd/tracd.tmpfiles "made no folder: $said"
fi
verdict
