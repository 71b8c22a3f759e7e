#!/usr/bin/env bash
# The authority of a network and a workshop, on booted machines with only the
# packages installed, link over loopback and go through what an administrator does
# to them.
# usage: story.sh SUITE, called by run.sh in a network namespace with only loopback
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
. tests/installed/repository.sh
. tests/installed/advice.sh
trap 'power_off; close_repository' EXIT

journals() { both journal; }
both() {
	"$1" authority
	"$1" atelier
}
state() { at "$1" systemctl show --value --property "$2" tracd; }
count() { at "$1" trac status --json | grep "\"$2\": $3," >/dev/null; }

installs() { at authority sh -c 'apt install --yes /srv/deb/*.deb'; }
has_all() {
	at "$1" sh -ec 'id tracd
		ls -d /var/lib/tracd /var/backups/tracd /usr/share/tracd/ateliers.csv
		man --where trac tracd tracd.conf
		systemctl is-enabled tracd.service tracd-backup.timer tracd-publish.timer'
	# shellcheck disable=SC2016  # the dollars are those of the machine
	at "$1" bash -ec '. /usr/share/bash-completion/completions/trac.bash
		COMP_WORDS=(trac member ad) COMP_CWORD=2
		_trac
		[ "${COMPREPLY[*]}" = admit ]'
}
is_silent() {
	at "$1" systemctl start tracd tracd-backup
	[ "$(state "$1" ActiveState)" = inactive ]
	no_unit_failed "$1"
}
no_unit_failed() {
	local units
	units=$(at "$1" systemctl --failed --plain --no-legend)
	[ -n "$units" ] || return 0
	at "$1" systemctl status --no-pager --lines 5 "${units%% *}" || true
	return 1
}

is_founded() {
	at authority trac init authority --network test.example --name authority \
		--listen 127.0.0.1:7501 --http 127.0.0.1:7502 | tee "$WORK/founded"
	[ "$(state authority ActiveState)" = active ]
}
# uses a host name, which the unit's sandbox must allow to be resolved
joins() {
	at atelier sh -c 'echo 127.0.0.1 authority.test.example >>/etc/hosts'
	at atelier trac init workshop --name atelier --commune 31254 \
		--authority "$(awk '$1 == "authority" { print $2 }' "$WORK/founded")" \
		--peer "$(sed -n 's/^join *\(.*\)@.*/\1/p' "$WORK/founded")@authority.test.example:7501"
	at atelier trac member request | at authority trac member admit /dev/stdin
	[ "$(state atelier ActiveState)" = active ]
}
link() { wait_for "the two link" count atelier links 1; }
event_crosses() {
	local from=$EPOCHREALTIME
	at atelier trac record received "serial=$1" maker=HP origin=external donor_type=company
	wait_for "the authority has $1" at authority trac show "$1"
	echo "note: in $(((${EPOCHREALTIME/./} - ${from/./}) / 1000)) ms; at most 5000 are wanted"
}
is_healthy() {
	at authority bash -c 'exec 3<>/dev/tcp/127.0.0.1/7502
		printf "GET /health HTTP/1.0\r\nHost: 127.0.0.1:7502\r\n\r\n" >&3
		head -n 1 <&3 | tee /dev/stderr | grep -q " 200 "'
}

# as from the menu of a desktop, but for the browser
opens_web() {
	# shellcheck disable=SC2016  # the dollars are those of the machine
	at atelier bash -ec 'grep -x "Exec=trac web" /usr/share/applications/trac-web.desktop
		exec 3< <(exec trac web --no-browser --json)
		trap "kill $!" EXIT
		IFS=/\" read -r _ _ _ _ _ host ticket _ <&3
		exec 4<>"/dev/tcp/${host/://}"
		printf "GET /%s HTTP/1.0\r\nHost: %s\r\n\r\n" "$ticket" "$host" >&4
		grep -m 1 "url=/?enter=" <&4 | tee /dev/stderr | grep -q .'
}

# by the commands of doc/network.md
# shellcheck disable=SC2016  # fences of Markdown
fills_database() {
	sed -n '/^## Give analysts a database$/,/^```$/p' doc/network.md |
		sed '1,/^```sh$/d; $d' >"$WORK/commands"
	# the installer of Debian writes that into hosts, without which PostgreSQL does not start
	at atelier sh -ec "apt-get install --yes --no-install-recommends sudo
		echo 127.0.0.1 localhost \$(hostname) >>/etc/hosts
		echo 'APT::Get::Assume-Yes 1;' >/etc/apt/apt.conf.d/91yes
		$(cat "$WORK/commands")"
	has_figures
	[ "$(at atelier systemctl is-enabled tracd-sql)" = enabled ]
}
has_figures() {
	wait_for "PostgreSQL has all" at atelier sh -c 'trac status | grep "PostgreSQL has all events"'
	at atelier sudo -u postgres psql tracd -Atc "select value from tracd.figures where id = 'I01'" |
		tee /dev/stderr | grep -x 1
}
sql_pid() { at atelier systemctl show --value --property MainPID tracd-sql; }

restarts() {
	at atelier systemctl restart tracd
	link
	[ "$(state atelier NRestarts)" = 0 ]
}
reloads() {
	at atelier sh -c 'printf "%s = \"%s\"\n" log_level trace keep_prices yes move_hand_overs yes \
		>>/var/lib/tracd/tracd.conf'
	at atelier systemctl reload tracd
}
# as trac scope says: make room while tracd stands still
changes_scope() {
	at atelier trac scope all
	at atelier systemctl stop tracd
	at atelier trac scope own
	at atelier systemctl start tracd
	link
	[ "$(at atelier find /var/lib/tracd -user root)" = "" ]
}
refuses_to_reload() {
	local pid
	pid=$(state atelier MainPID)
	at atelier sh -c 'echo "nonsense = 1" >>/var/lib/tracd/tracd.conf'
	if at atelier systemctl reload tracd; then return 1; fi
	at atelier sed -i /nonsense/d /var/lib/tracd/tracd.conf
	[ "$(state atelier MainPID)" = "$pid" ]
	at atelier trac status
}
# more often than systemd counts by default
survives_kills() {
	local pid
	for _ in 1 2 3 4 5 6 7; do
		pid=$(state atelier MainPID)
		at atelier systemctl kill --kill-whom=main --signal=KILL tracd
		wait_for "it runs again" runs_anew "$pid"
	done
	link
}
runs_anew() {
	local pid
	pid=$(state atelier MainPID)
	[ "$pid" != 0 ] && [ "$pid" != "$1" ] && at atelier trac status >/dev/null
}
# doc/guide.md, but for the disk, which is memory here
moves_disk() {
	at atelier sh -ec 'systemctl stop tracd
		mkdir /srv/new
		mount -t tmpfs none /srv/new
		cp -a /var/lib/tracd/. /srv/new/
		find /var/lib/tracd -mindepth 1 -delete
		mount --bind /srv/new /var/lib/tracd
		systemctl start tracd'
	link
}
misses_disk() {
	at atelier sh -ec 'systemctl stop tracd
		umount /var/lib/tracd'
	for words in status "init workshop --name other"; do
		# shellcheck disable=SC2086
		if at atelier trac $words 2>"$said.err"; then return 1; fi
		tee /dev/stderr <"$said.err" | grep -q 'Check that its disk is mounted'
	done
	at atelier sh -ec 'cp -a /srv/new/. /var/lib/tracd/
		systemctl start tracd'
	link
}
# Runs the nightly backup, and waits for the copy units that it starts.
nightly_backup() {
	at atelier systemctl start tracd-backup
	wait_for "the copy units have finished" has_no_copy_job
	no_unit_failed atelier
}
has_no_copy_job() { [ -z "$(at atelier systemctl list-jobs --no-legend 'tracd-copy*')" ]; }
backs_up() {
	at atelier sh -ec 'install -o tracd -g tracd -m 640 /etc/os-release /var/lib/tracd/added.txt
		su - alice -c "trac note 5CG8123ABC needs a charger"'
	nightly_backup
	at atelier sh -ec 'trac restore --check /var/backups/tracd --json | grep "\"notes\": 1"
		su - alice -c "sudo trac backup by-alice"'
}
copies() {
	breaks 'echo "backup_copy = /media/usb/copies" >>/var/lib/tracd/tracd.conf' "sudo trac backup --copy"
	# A desktop mounts a drive for its user alone.
	at atelier sh -ec 'rm -r /media/usb/copies/*
		chown alice: /media/usb /media/usb/copies
		chmod 700 /media/usb /media/usb/copies'
	nightly_backup
	at atelier sh -c 'find /media/usb/copies -name backup.sealed | grep .'
	at atelier sh -c 'trac doctor | grep "ok  copy.*/media/usb/copies"'
	at atelier sh -ec 'systemctl stop tracd-backup.timer
		trac doctor | grep "nightly backups are off"
		systemctl enable --now tracd-backup.timer
		trac doctor | grep "ok  backup"'
}
# The authority's machine keeps the copies.
copies_by_ssh() {
	at authority sh -ec 'apt-get install --yes --no-install-recommends openssh-server
		useradd --create-home keeper
		echo keeper:four-words | chpasswd
		su keeper -c "mkdir ~/saved"'
	at atelier sh -ec 'umount /media/usb
		sed -i /backup_copy/d /var/lib/tracd/tracd.conf
		echo "backup_copy = \"keeper@authority.test.example:saved\"" >>/var/lib/tracd/tracd.conf
		trac reload'
	breaks 'apt-get install --yes --no-install-recommends openssh-client' "sudo trac backup --copy"
	helps "sudo trac backup --copy"        # the machine is known, and now the key
	nightly_backup
	at authority sh -c 'ls /home/keeper/saved/atelier/*/backup.sealed'
	at atelier sh -c 'trac doctor | grep "ok  copy.*keeper@"'
}
# as doc/operation.md says
comes_from_there() {
	at_terminal scp -qr -oStrictHostKeyChecking=no \
		keeper@authority.test.example:saved/atelier /srv/fetched
	restores_all --from /srv/fetched
}
# loses_disk OPTION...: the home is lost, and trac restore brings it back
loses_disk() {
	# shellcheck disable=SC2016  # the dollars are those of the machine
	at atelier sh -ec 'systemctl stop tracd
		find /var/lib/tracd -mindepth 1 -delete
		trac restore "$@" --passphrase-file /srv/words' sh "$@"
	[ "$(state atelier ActiveState)" = active ]
	link
	wait_for "its log is back" at atelier trac show 5CG8123ABC
	event_crosses "$ANEW"
}
# restores_all OPTION...: the same, and a member of the group finds and changes the private data
restores_all() {
	loses_disk "$@"
	at atelier sh -ec 'cmp /etc/os-release /var/lib/tracd/added.txt
		su - alice -c "trac note 5CG8123ABC restored" | grep "needs a charger"'
	[ "$(at atelier find /var/lib/tracd -user root)" = "" ]
}
# as doc/operation.md says
restores_private_data() {
	at atelier sh -ec "$(sed -n 's|DIR|/srv/usb|; /^## Restore private/,/^## Move/s/^sudo //p' \
		doc/operation.md)"
	at atelier su - alice -c 'trac note 5CG8123ABC restored' | grep "needs a charger"
	[ "$(at atelier find /var/lib/tracd -user root)" = "" ]
}
seals_keys() {
	at atelier sh -ec 'echo "four words for one test" >/srv/words
		chmod 600 /srv/words
		trac backup --copy --keys --passphrase-file /srv/words
		trac backup /srv/usb --keys --passphrase-file /srv/words'
}
stops() {
	at "$1" systemctl stop tracd
	[ "$(state "$1" Result)" = success ]
	no_unit_failed "$1"
}

# purge NAME ANSWER: purges the packages; ANSWER says whether the keys may be deleted
purge() {
	at "$1" sh -ec "echo tracd tracd/purge_data boolean $2 | debconf-set-selections
		apt-get purge --yes tracd trac-cli"
}
keeps_keys() {
	at "$1" apt-get remove --yes tracd trac-cli
	at "$1" ls /var/lib/tracd/keys /var/lib/tracd/store/data.mdb
}
purge_keeps_keys() {
	purge authority false
	at authority ls /var/lib/tracd/keys
}
purge_takes_keys() {
	purge atelier true
	if at atelier ls -d /var/lib/tracd /var/backups/tracd; then return 1; fi
}

ip link set lo up
for name in authority atelier; do
	cp -a "$WORK/debian" "$WORK/$name"
	boot "$name"
done
open_repository "$1"
step "the packages install" installs
step "they install from a repository, by the commands of doc/install.md" installs_from_repository
step "they bring user, folders, units, pages, the national list and completion" both has_all
step "a node that is not set up stays silent" both is_silent
step "trac init as root founds a network, and starts its node" is_founded
step "a workshop joins, and its node runs" joins
step "the two link over TCP" link
step "an event crosses" event_crosses 5CG8123ABC
step "the authority says over HTTP that it is well" is_healthy
step "PostgreSQL has the figures, by the commands of doc/network.md" fills_database
step "trac web opens the work of the workshop" opens_web
step "restart brings node and link back" restarts
step "a new version that another key has signed is refused" refuses_other_key
step "unattended-upgrades installs it under the right key, and the node goes on" upgrades_itself
step "reload takes new settings" reloads
step "root changes which logs the workshop keeps, and its node goes on" changes_scope
step "reload fails when settings are refused, and the node goes on" refuses_to_reload
step "an event crosses afterwards" event_crosses 5CG8123ABD
step "seven kills in a row do not keep it down" survives_kills
step "the node moves to another disk" moves_disk
step "a disk that is not mounted is missed, and no other node is made in its place" misses_disk
step "what the messages advise helps who types it as it stands" advice_helps
step "the backup of the day is made" backs_up
step "and another one on a disk that the settings name" copies
step "or by ssh on another machine, from the sandbox of the unit" copies_by_ssh
step "a passphrase also opens its backups" seals_keys
ANEW=5CG8123ABE step "the disk is lost: last night's copy and the sealed keys bring the node back" \
	restores_all --from /var/backups/tracd --keys /srv/usb/keys.sealed
ANEW=5CG8123ABF step "so do the sealed keys alone" loses_disk --keys /srv/usb/keys.sealed
step "a backup that is found later brings the private data back" restores_private_data
ANEW=5CG8123ABG step "and a copy from the other machine, with the keys in it" comes_from_there
step "both stop cleanly" both stops
step "remove leaves keys and log" both keeps_keys
step "purge leaves them when told so" purge_keeps_keys
step "purge takes them when told so" purge_takes_keys
