#!/usr/bin/env bash
# A lone workshop goes from the package to a verified certificate, with apt install and trac init as
# its only set-up. It then joins a network.
# usage: alone.sh SUITE, called by run.sh in a network namespace with only loopback
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
trap power_off EXIT
DONOR=21310555400017

journals() { journal alone; }
# marie COMMANDS: runs them in one session of a user who may use sudo
marie() { at alone runuser -u marie -- sh -ec "cd /home/marie; $1"; }

installs() {
	at alone sh -ec 'apt install --yes /srv/deb/*.deb sudo
		if dpkg-query --show | grep -E "magick|ghostscript"; then exit 1; fi
		useradd --create-home marie
		echo "marie ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/marie'
	marie 'trac status 2>&1 | tr "\n" " " | grep "sudo trac init"
		trac doctor 2>&1 | tr "\n" " " | grep "sudo trac init"'
}
# The session began before trac init, so it does not have the group tracd.
certifies() {
	marie "sudo trac init standalone --name 'Atelier du Lac' --commune 31555
		if id -Gn | grep -w tracd; then exit 1; fi
		trac record received serial=5CG8123ABC maker=HP donor=$DONOR \
			donor_type=local_authority \"lot=l'école\" date=2026-03-05
		trac proof --donor $DONOR --year 2026 -o .
		trac verify proof-*.pdf
		if trac show 5CG8999XYZ; then exit 1; fi"
}
donor_verifies() {
	at alone sh -ec 'cp /var/lib/tracd/authority.vkey /home/marie/proof-* /srv
		chmod a+r /srv/authority.vkey /srv/proof-*
		runuser -u nobody -- trac verify /srv/proof-*.pdf --authority /srv/authority.vkey'
}
asks_only_for_backups() {
	local checks
	checks=$(at alone trac doctor --quiet || true)
	echo "$checks"
	[ "$(awk '$1 == "!!" { print $2 }' <<<"$checks" | xargs)" = 'keys copy' ]
}
backs_up() {
	at alone systemctl start tracd-backup
	at alone trac restore --check /var/backups/tracd
}
# The authority runs on the same machine, outside the service.
joins() {
	local pid
	pid=$(at alone systemctl show --value --property MainPID tracd)
	# shellcheck disable=SC2016  # the dollars are those of the machine
	at alone sh -ec 'export TRAC_HOME=/srv/authority
		trac init authority --network test.example --name authority --listen 127.0.0.1:7501
		systemd-run --service-type=notify /usr/sbin/tracd --home $TRAC_HOME
		trac --home /var/lib/tracd init workshop --yes --name lac \
			--authority "$(cat $TRAC_HOME/authority.vkey)" --peer "$(trac join)"
		trac --home /var/lib/tracd member request | trac member admit /dev/stdin'
	wait_for "the authority has the history" at alone trac --home /srv/authority show 5CG8123ABC
	[ "$(at alone systemctl show --value --property MainPID tracd)" = "$pid" ]
	marie 'trac verify proof-*.pdf'
}

ip link set lo up
cp -a "$WORK/debian" "$WORK/alone"
# Some system containers forbid namespaces, and the units must start there too.
boot alone --system-call-filter='~unshare'
step "a lone workshop installs the packages" installs
step "after trac init, its user records and certifies without a new login" certifies
step "a donor verifies the certificate with the workshop's key" donor_verifies
step "trac doctor asks only for a backup on another disk" asks_only_for_backups
step "the nightly backup is made" backs_up
step "it joins a network without a restart, and its certificate still verifies" joins
step "the nightly backup follows it" backs_up
