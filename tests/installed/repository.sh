# shellcheck shell=bash
# The steps of story.sh with a repository, as `make repo` writes it, on a web server on loopback.
REPO=$WORK/repo WEB=127.0.0.1:7580
export GNUPGHOME=$WORK/gnupg

# open_repository SUITE: puts the packages into a repository of that release, and serves it
open_repository() {
	local name
	SUITE=$1
	mkdir -m 700 "$GNUPGHOME"
	mkdir -p "$REPO/pool/$SUITE"
	for name in maintainer stranger; do
		gpg --batch --quiet --passphrase '' \
			--quick-gen-key "$name@test.example" default sign never
	done
	cp "$WORK"/deb/*.deb "$REPO/pool/$SUITE"
	conf/repo/publish.sh "$REPO" maintainer@test.example "http://$WEB"
	python3 -m http.server --bind "${WEB%:*}" --directory "$REPO" "${WEB#*:}" >"$WORK/web.log" 2>&1 &
	SERVER=$!
	wait_for "the web server answers" bash -c ": </dev/tcp/${WEB/:/\/}"
}
close_repository() {
	[ -z "${SERVER:-}" ] || kill "$SERVER"
	gpgconf --kill all
}

# The repository's commands in doc/install.md, for this server, without sudo and questions
# shellcheck disable=SC2016  # fences of Markdown
commands_to_install() {
	sed -n '/^\. .etc.os-release/,/^```$/{/^```$/q; p}' doc/install.md |
		sed "s|https://ADDRESS|http://$WEB|; s/sudo //g; s/apt install/& --yes/"
}
installs_from_repository() {
	at atelier sh -ec "$(commands_to_install)" | tee "$WORK/installed"
	sed -En 's/.* ([0-9]+) newly installed.*|.* Installing: ([0-9]+).*/note: \1\2 packages/p' \
		"$WORK/installed"
}

# add_newer: adds the same packages under a higher version
add_newer() {
	local deb new=$WORK/newer
	for deb in "$WORK"/deb/*.deb; do
		dpkg-deb --raw-extract "$deb" "$new"
		sed -i 's/^Version: .*/&+1/; s/trac-cli (= [^)]*/&+1/' "$new/DEBIAN/control"
		dpkg-deb --build -Znone "$new" "$REPO/pool/$SUITE"
		rm -r "$new"
	done
}
version() { at atelier dpkg --status tracd | sed -n 's/^Version: //p'; }

refuses_other_key() {
	add_newer
	conf/repo/publish.sh "$REPO" stranger@test.example "http://$WEB"
	at atelier apt update 2>&1 | tee /dev/stderr | grep -i "signature verif"
	if at atelier apt-cache policy tracd | tee /dev/stderr | grep -F '+1'; then return 1; fi
}
# as each night
upgrades_itself() {
	local pid sql
	pid=$(state atelier MainPID) sql=$(sql_pid)
	at atelier apt install --yes --no-install-recommends unattended-upgrades
	conf/repo/publish.sh "$REPO" maintainer@test.example "http://$WEB"
	at atelier systemctl start apt-daily apt-daily-upgrade
	version | tee /dev/stderr | grep -F '+1'
	[ "$(state atelier MainPID)" != "$pid" ]
	link
	[ "$(sql_pid)" != "$sql" ]
	has_figures
}
