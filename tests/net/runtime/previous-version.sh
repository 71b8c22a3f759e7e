#!/usr/bin/env bash
# A workshop that today's init made goes on with the version before, as its package is replaced, and
# has all its settings again with the next one.
# area: runtime
# cost: light
# releases: 0.2.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

# script NAME ARGUMENT...: that script of the package, for the home of alpha
script() {
	sed "s|/var/lib/tracd|$WORK/alpha|; /debconf/d; /systemctl/s/.*/:/; /^db_stop/d" \
		"conf/debian/tracd.$1" | sh -s "${@:2}"
}
# settings PROGRAMS: the names that its tracd knows
settings() { "$1/tracd" --print-sample | sed -n 's|^#\{0,1\}\([a-z_]*\) = .*|\1|p' | sort -u; }

need_released
before=${release[0.2.0]}
make_authority
make_node workshop alpha
for name in $(settings "$before" | comm -13 - <(settings "$BIN")); do
	grep -q "^$name *=" "$WORK/alpha/tracd.conf" ||
		"$BIN/tracd" --print-sample | sed -n "s/^#*\($name = \)/\1/p" >>"$WORK/alpha/tracd.conf"
done
cp "$WORK/alpha/tracd.conf" "$WORK/conf"
start alpha
receive alpha 5CG8TODAY1
wait_for 20 "it is published" field_is alpha published_size 1
stop alpha

say "apt installs 0.2.0"
says 'does not know some of your settings' script prerm upgrade 0.2.0~deb12u1
today=$BIN BIN=$before
start alpha
receive alpha 5CG8BACK01
wait_for 20 "the version before publishes" field_is alpha published_size 2
stop alpha

say "and a newer one again"
BIN=$today
script postinst configure 0.2.0~deb12u1
diff "$WORK/conf" "$WORK/alpha/tracd.conf" || fail "settings were lost"
start alpha
receive alpha 5CG8TODAY2
wait_for 20 "today's publishes" field_is alpha published_size 3
check_all
