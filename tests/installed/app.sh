#!/usr/bin/env bash
# After trac init, a manager uses only the browser: a first device, a backup, its code, and a
# network (app.mjs). The backup then restores on a second machine.
# usage: app.sh SUITE, called by run.sh in a network namespace with only loopback
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
MARIE=1500 DRIVE=/media/marie/CLE
FOLDER=$DRIVE/tracd-atelier-du-lac
# The browser runs outside the machine. trac web requires it to have the user id of marie.
DESK=$(mktemp -d "${TMPDIR:-/var/tmp}/tracd-desk-XXXXXX")
browser=
trap '[ -z "$browser" ] || { kill "$browser"; wait "$browser"; } || true
	power_off; rm -rf "$DESK"' EXIT

journals() { for name in "${!BOOTED[@]}"; do journal "$name"; done; }

installs() {
	cp -a "$WORK/debian" "$WORK/desk"
	run_in desk "${CLEAN[@]}" sh -ec "rm /etc/apt/preferences.d/server
		apt install --yes /srv/deb/*.deb sudo
		useradd --create-home --uid $MARIE marie
		echo 'marie ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/marie
		: >/etc/machine-id"
	cp -a "$WORK/desk" "$WORK/second"
}
start_browser() {
	cp -r "$NPM/node_modules" tests/web/browser.mjs "$(node -p process.execPath)" "$DESK"
	chown -R "$MARIE" "$DESK"
	HOME=$DESK TMPDIR=$DESK NPM=$DESK setpriv --reuid "$MARIE" --regid "$MARIE" --clear-groups \
		"$DESK/node" "$DESK/browser.mjs" >"$WORK/browser" &
	browser=$!
	wait_for "the browser starts" test -s "$WORK/browser"
}
# The authority runs on the second machine, outside the service.
founds() {
	at second sh -ec 'export TRAC_HOME=/srv/authority
		trac init authority --network test.example --name authority --address 127.0.0.1:7501
		systemd-run --service-type=notify /usr/sbin/tracd --home /srv/authority
		trac invite lac --commune 31555 --quiet >/srv/invitation'
}
uses_browser() {
	BROWSER=$(cat "$WORK/browser") MACHINE=${INIT[desk]} DRIVE=$DRIVE ROOMS='' \
		INVITATION=$(at second cat /srv/invitation) node tests/installed/app.mjs
	wait_for "the authority has the device" at second trac --home /srv/authority show 5CG8123ABC
	[ "$(at desk find /var/lib/tracd -user root)" = "" ]
}
# refuses OPERATION INPUT WORDS: marie is authorised, but sends what the application does not.
# The shell must outlive pkexec, because polkit checks its parent.
refuses() {
	if printf '%b' "$2" | at desk runuser -u marie -- sh -c \
		"pkexec /usr/libexec/tracd/tracd-admin $1 || exit" >"$WORK/reply" 2>&1; then return 1; fi
	tee /dev/stderr <"$WORK/reply" | grep -q "$3"
}
helper_is_strict() {
	refuses backup '/srv\n' unplugged
	refuses backup "$DRIVE/..\n" unplugged
	refuses backup "$DRIVE\n--keys\n" 'only the requests'
	refuses 'backup --keys' "$DRIVE\n" 'only the requests'
	refuses directory 'laptop\na\rb\n\nyes\n' 'only the requests'
	refuses join "$(at second cat /srv/invitation)\n" 'already belongs'
	at desk sh -ec "mkdir /srv/elsewhere
		mv $FOLDER $DRIVE/kept
		ln -s /srv/elsewhere $FOLDER"
	refuses backup "$DRIVE\n" 'symbolic links'
	at desk sh -ec "rmdir /srv/elsewhere
		rm $FOLDER
		mv $DRIVE/kept $FOLDER"
}
# Only the user tracd can read attachments.
saves_attachments() {
	at desk runuser -u marie -- sh -ec "trac attach /etc/os-release
		echo $DRIVE | pkexec /usr/libexec/tracd/tracd-admin backup || exit" |
		tee /dev/stderr | grep '"attachments": 1,'
}
# The limit on the size of files kills the last backup while it copies the large attachment.
interrupts_backup() {
	at desk sh -ec "trac note 5CG8123ABC 'new battery'
		trac backup $DRIVE/tracd
		head -c 12000000 /dev/urandom >/srv/large
		trac attach /srv/large
		if (ulimit -f 16000; trac backup $DRIVE); then exit 1; fi
		test -n \"\$(find $FOLDER -name '*.part')\""
}
restores() {
	at desk systemctl stop tracd
	at desk tar -cP "$DRIVE" | at second tar -xP
	at desk cat /srv/code | at second runuser -u marie -- \
		sudo trac restore --keys "$DRIVE" --passphrase-file -
	[ "$(at second find /var/lib/tracd/attachments -regex '.*/[0-9a-f]+' | wc -l)" = 1 ]
	at second runuser -u marie -- sh -ec 'trac note 5CG8123ABC | grep "new battery"
		trac record received serial=5CG8456DEF origin=external donor_type=company'
	wait_for "the restored workshop publishes" at second trac --home /srv/authority show 5CG8456DEF
}

ip link set lo up
step "two computers install the packages" installs
for name in desk second; do boot "$name"; done
start_browser
step "a network invites a workshop" founds
step "its manager records, backs up and joins in the browser, through polkit" uses_browser
step "tracd-admin refuses other directories, options, and links on the drive" helper_is_strict
step "its backup includes the attachments" saves_attachments
step "the drive gets a newer backup in another directory, and an interrupted one" interrupts_backup
step "the newest data restore on the second computer, which then publishes" restores
