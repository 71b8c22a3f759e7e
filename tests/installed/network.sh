#!/usr/bin/env bash
# A network of one server and three workshops, one of which has worked alone for a month. Each
# machine takes at most three commands, each workshop one invitation, and no file is carried.
# usage: network.sh SUITE, called by run.sh in a network namespace with only loopback
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
trap power_off EXIT
WORKSHOPS=(lac mont pont)
DONOR=21310555400017

journals() { for name in server "${WORKSHOPS[@]}"; do journal "$name"; done; }
# marie MACHINE COMMANDS: runs them in one session of a user who may use sudo
marie() { at "$1" runuser -u marie -- sh -ec "cd /home/marie; $2"; }
# get PORT PATH
get() { at server wget -qO- "http://127.0.0.1:$1$2"; }

# The machines are copies of one on which the packages were just installed.
installs() {
	cp -a "$WORK/debian" "$WORK/server"
	run_in server "${CLEAN[@]}" sh -ec 'apt install --yes /srv/deb/*.deb sudo
		useradd --create-home marie
		echo "marie ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/marie
		: >/etc/machine-id'
	for name in "${WORKSHOPS[@]}"; do cp -a "$WORK/server" "$WORK/$name"; done
}
founds() {
	marie server 'sudo trac init authority --network test.example --name server \
			--address 127.0.0.1:7500 --public-url https://test.example'
}
works_alone() {
	marie lac "sudo trac init standalone --name Lac --commune 31555
		trac record received serial=5CG8123ABC maker=HP donor=$DONOR \
			donor_type=local_authority date=$(date -d '35 days ago' +%F)
		trac proof --donor $DONOR --year $(date -d '35 days ago' +%Y) -o ."
}
joins() {
	local invitation
	invitation=$(marie server "sudo trac invite $1 --commune 31555 --quiet")
	marie "$1" "sudo trac join --yes $invitation"
	wait_for "$1 is connected" marie "$1" 'trac status --json | grep "\"links\": 1,"'
	[ "$(at "$1" systemctl show --value --property ActiveState,NRestarts tracd | sort | xargs)" = \
		'0 active' ]
}
shares_devices() {
	marie mont 'trac record received serial=5CG8456DEF origin=external donor_type=company'
	wait_for "pont knows the new device" marie pont 'trac show 5CG8456DEF'
	wait_for "pont knows the old device" marie pont 'trac show 5CG8123ABC'
	marie pont 'trac show 5CG8123ABC' | grep "$(date -d '35 days ago' +%F)"
	marie lac 'trac verify proof-*.pdf'
}
serves_figures() {
	at server trac indicators --csv I01 | tee /dev/stderr | grep -E '^I01,(.*,)?2(,|\s*$)'
	get 7481 / | grep -c '<h1'
}
# The timer keeps its calendar, and makes up for the month in which the machine was off.
publishes() {
	at server sh -ec 'systemctl stop tracd-publish.timer
		mkdir /etc/systemd/system/tracd-publish.timer.d
		printf "[Timer]\nRandomizedDelaySec=0\n" \
			>/etc/systemd/system/tracd-publish.timer.d/never.conf
		touch -d "2 months ago" /var/lib/systemd/timers/stamp-tracd-publish.timer
		systemctl daemon-reload
		systemctl start tracd-publish.timer'
	wait_for "the open data are published" get 7481 /data/publication.txt
	at server trac verify /var/lib/tracd/publication/publication.txt
}
visit() { curl -sS --noproxy '*' --cacert "$WORK/hub.pem" --connect-to ::127.0.0.1: "$@"; }
# The configuration is that of doc/network.md.
# shellcheck disable=SC2016  # fences of Markdown
serves_behind_nginx() {
	local label site=https://test.example
	at server apt-get install --yes --no-install-recommends nginx
	openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=test.example -out "$WORK/hub.pem" \
		-keyout "$WORK/server/etc/ssl/private/hub.key"
	cp "$WORK/hub.pem" "$WORK/server/etc/ssl"
	sed -n '/^```nginx$/,/^```$/{/^```/d;s/hub.example.org/test.example/;p}' \
		doc/network.md >"$WORK/server/etc/nginx/conf.d/tracd.conf"
	at server systemctl restart nginx
	visit --fail --location http://test.example/ | grep -c '<h1'
	for path in verify workshops legal style.css years.csv data/publication.txt; do
		visit --fail "$site/$path" -o /dev/null
	done
	label=$(marie mont 'trac label 5CG8456DEF --json' | jq -r .code)
	[[ ${label,,} = "$site"/d/* ]]
	wait_for "the label leads to its page" visit --fail "$label"
	[ "$(visit "$site/checkpoint" -o /dev/null -w '%{http_code}')" = 404 ]
	at server systemctl stop tracd
	[ "$(visit "$site/" -o /dev/null -w '%{http_code}')" = 502 ]
	at server systemctl start tracd
	# The legal notice states that no address is stored.
	at server sh -c '! grep -r 127.0.0.1 /var/log/nginx'
}
# by the commands of doc/api.md and doc/import.md
serves_api() {
	local token
	marie mont 'echo "api = \"127.0.0.1:8440\"" | sudo tee -a /var/lib/tracd/tracd.conf
		sudo systemctl enable --now tracd-api'
	token=$(marie mont 'trac token add erp --scope read,write --quiet')
	wait_for "the API answers" get 8440 /api/v1/openapi.json
	at mont wget -qO- --header "Authorization: Bearer $token" \
		--header 'Content-Type: application/json' \
		--post-data '{"kind": "audited", "serial": "5CG8456DEF", "decision": "reuse"}' \
		http://127.0.0.1:8440/api/v1/events | grep '"recorded": *1'
	at mont wget -qO- --header "Authorization: Bearer $token" \
		http://127.0.0.1:8440/api/v1/devices/5CG8456DEF | grep audited
}
has_inbox() {
	at mont sh -ec 'systemctl is-active tracd-inbox
		install -d -g tracd -m 2770 /var/spool/tracd/bench-1
		cat >/var/spool/tracd/bench-1/report' <tests/fuzz/corpus/dmidecode/dmidecode.txt
	wait_for "the report is in the inbox" marie mont 'trac inbox --json | grep bench-1'
}
no_unit_failed() {
	for name in server "${WORKSHOPS[@]}"; do
		[ -z "$(at "$name" systemctl --failed --plain --no-legend | tee /dev/stderr)" ]
	done
}

ip link set lo up
step "four machines install the packages" installs
for name in server "${WORKSHOPS[@]}"; do boot "$name"; done
step "the founder's machine is authority and hub" founds
step "one workshop has worked alone" works_alone
for name in "${WORKSHOPS[@]}"; do step "$name joins with an invitation" joins "$name"; done
step "all see each other's devices, and the old certificate verifies" shares_devices
step "the server counts each device once, and serves its public page" serves_figures
step "the timer publishes the open data" publishes
step "nginx serves the public pages by HTTPS, and logs no visitor" serves_behind_nginx
step "the API service records and looks up" serves_api
step "the inbox service takes a bench's file" has_inbox
step "no unit has failed" no_unit_failed
