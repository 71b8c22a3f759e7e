#!/usr/bin/env bash
# A downgrade warns and names the backup to use, and the steps of UPGRADING.md work.
# area: backup
# cost: light
# releases: 0.2.0 0.3.0-early 0.3.0 1.0.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/backup/workshop.bash
. tests/net/backup/workshop.bash
need_released
installed dpkg || { say "not possible: dpkg is not installed"; exit 0; }

# Runs commands that are meant for the installed node on alpha, without systemd.
on_alpha() {
	sed "s|/var/lib/tracd|$WORK/alpha|g; /systemctl\|confmodule\|db_stop/s/.*/:/
		s|^sudo trac|$BIN/trac --home $WORK/alpha|; s/^sudo //" | sh -es -- "$@"
}
prerm() { on_alpha upgrade "$1" <conf/debian/tracd.prerm; }

last=${release[0.3.0]}
make_authority
BIN=$last make_node workshop alpha --commune 31555
printf ' keep_prices = "yes"\n\tmove_hand_overs\t= "yes"\n' >>"$WORK/alpha/tracd.conf"
BIN=$last start alpha
BIN=$last lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
stop alpha
start alpha
lend 5CG9000002 "Karim Benali" "Odile Petit"
wait_for 20 "the authority has all events" knows_all authority alpha

say "1.0.0 cannot open a WAL: the package explains that, or applies the WAL of a crash"
PATH=$BIN:$PATH says "stopped cleanly" prerm 1.0.0
{ kill -KILL "$(pid_of alpha)" && wait "$(pid_of alpha)"; } 2>/dev/null || true
PATH=$BIN:$PATH exits 0 prerm 1.0.0
BIN=${release[1.0.0]} says "Karim Benali" trac alpha people

say "an upgrade prints nothing"
[ -z "$(prerm 99.0.0)" ] || fail "$(prerm 99.0.0)"

say "back to 0.3.0"
says "backup to use with the older version is $WORK/alpha/bench/before-database" \
	prerm 0.3.0~20261226010720~deb12u1
if grep '^#0.3.0#' "$WORK/alpha/tracd.conf"; then fail "a known setting is disabled"; fi
sed -n '/^### Downgrade to 0.3.0/,/systemctl start/{/systemctl stop/,$p}' doc/UPGRADING.md |
	BIN=$last on_alpha >/dev/null
BIN=$last recover 4
BIN=$last says "Anne Morvan" trac alpha people
BIN=$last says "Zoe Quelennec" trac alpha household 5CG9000001
BIN=$last trac alpha note 5CG9000001 "written by the older version" >/dev/null
stop alpha

say "the releases before it accept the settings"
for version in 0.3.0-early:0.3.0~20261222072511~deb12u1 0.2.0:0.2.0+20261220235111; do
	says "does not know some of your settings" prerm "${version#*:}"
	exits 0 "${release[${version%%:*}]}/tracd" --home "$WORK/alpha" -n
done

say "1.0.0 refuses a public address other than loopback"
printf 'http = "127.0.0.1:0"\nhttp_public = "0.0.0.0:0"\n' >>"$WORK/alpha/tracd.conf"
exits 78 "${release[1.0.0]}/tracd" --home "$WORK/alpha" -n
says "only a loopback address" prerm 1.0.0+20261227102118~deb12u1
exits 0 "${release[1.0.0]}/tracd" --home "$WORK/alpha" -n
on_alpha configure <conf/debian/tracd.postinst
grep -q '^http_public' "$WORK/alpha/tracd.conf" || fail "the address is still a comment"
sed -i 's/0\.0\.0\.0/127.0.0.1/' "$WORK/alpha/tracd.conf"
[ -z "$(prerm 1.0.0)" ] || fail "a loopback address is disabled"

say "1.0.0 has no directory"
for pages in 'figures workshops' 'workshops verify' workshops; do
	sed -i '/^pages =/d; /directory_contact/d' "$WORK/alpha/tracd.conf"
	printf 'pages = "%s"\ndirectory_contact = no\n' "$pages" >>"$WORK/alpha/tracd.conf"
	says "no directory of workshops" prerm 1.0.0
	exits 0 "${release[1.0.0]}/tracd" --home "$WORK/alpha" -n
	grep -q '^pages =' "$WORK/alpha/tracd.conf" || fail "all pages would be served"
done

say "after the next upgrade, the settings and the private data of both versions are there"
on_alpha configure <conf/debian/tracd.postinst
grep -q '^ *keep_prices' "$WORK/alpha/tracd.conf" || fail "the setting is still a comment"
start alpha
says "Odile Petit" trac alpha household 5CG9000002
says "written by the older version" trac alpha note 5CG9000001
[ "$(grep -c 'scratch on' "$WORK/out")" = 1 ] || fail "a note is doubled: $(cat "$WORK/out")"
check_all
