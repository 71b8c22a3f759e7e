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
# as doc/operation.md says
goes_back() {
	local old
	old=$(at atelier apt list -a tracd | awk 'NF > 1 && $2 !~ /\+1$/ { print $2; exit }')
	at atelier sh -ec "apt install --yes --allow-downgrades tracd=$old trac-cli=$old
		apt-mark hold tracd trac-cli"
	[ "$(version)" = "$old" ]
	link
	at atelier apt-mark unhold tracd trac-cli
}
# Installs these packages under the version of a release that has neither keep_prices nor the
# private database, and then upgrades again.
goes_further_back() {
	local deb old=$WORK/older
	mkdir "$WORK/atelier/srv/older"
	for deb in "$WORK"/deb/*.deb; do
		dpkg-deb --raw-extract "$deb" "$old"
		sed -i -E 's/^(Version: ).*/\10.3.0~20261222072511/
			s/(trac-cli \(= )[^)]*/\10.3.0~20261222072511/' "$old/DEBIAN/control"
		# this package stands for a version that leaves the comments alone
		find "$old/DEBIAN" -name postinst \
			-exec sed -i 's/^if grep -qsE .^#.*/if false; then/' {} +
		dpkg-deb --build -Znone "$old" "$WORK/atelier/srv/older"
		rm -r "$old"
	done
	at atelier sh -ec 'trac people --add "Anne Morvan"
		apt-get install --yes --allow-downgrades /srv/older/*.deb' | tee "$WORK/downgraded"
	grep -q 'WARNING: .* cannot read .*private.db' "$WORK/downgraded"
	at atelier grep '^#0.3.0# keep_prices' /var/lib/tracd/tracd.conf
	link
	at atelier sh -ec 'apt-get install --yes /srv/deb/*.deb
		grep ^keep_prices /var/lib/tracd/tracd.conf
		trac people | grep Morvan'
	link
}
