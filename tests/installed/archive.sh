#!/usr/bin/env bash
# An ordinary user runs a workshop from the relocatable archive, on a machine without the packages.
# usage: archive.sh SUITE, called by run.sh in a network namespace with only loopback
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
trap power_off EXIT

journals() { cat "$WORK/plain/home/marie/atelier.log"; }
# marie COMMANDS: runs them as a user without sudo, with the environment that doc/install.md gives
marie() {
	at plain runuser -u marie -- bash -ec "cd '/home/marie/mes outils'
		$(grep '^export PATH=' doc/install.md); $1"
}

unpacks() {
	# A minimal Debian 13 has no useradd.
	echo "marie:x:1000:1000::/home/marie:/bin/sh" >>"$WORK/plain/etc/passwd"
	echo "marie:x:1000:" >>"$WORK/plain/etc/group"
	mkdir -p "$WORK/plain/home/marie/mes outils"
	tar -C "$WORK/plain/home/marie/mes outils" -xf "$DIST"/*.tar.xz
	at plain chown -R marie: /home/marie
}
certifies() {
	marie "trac init standalone --name Lac --commune 31555
		tracd-run --background
		trac record received serial=5CG8123ABC donor=21310555400017 donor_type=school
		LANGUAGE=fr trac show 5CG8123ABC | grep reçu
		trac proof --donor 21310555400017 --year $(date +%Y) -o .
		trac verify proof-*.pdf"
	wait_for "a backup" marie 'trac restore --check ~/atelier.backups'
}
opens_app() {
	marie 'trac web --no-browser --json >address 2>&1 &'
	wait_for "an address" marie 'grep http address'
	# shellcheck disable=SC2016  # the dollars are those of the machine
	marie 'wget -qO- "$(grep -o "http[^\"]*" address)" | grep "url=/?enter="'
}

ip link set lo up
machine plain "$1"
boot plain
step "a user without sudo unpacks the archive" unpacks
step "its workshop records, certifies and backs up" certifies
step "its application opens" opens_app
