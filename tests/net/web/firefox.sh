#!/usr/bin/env bash
# The main path of a day in Debian's Firefox ESR. The test runs in a network namespace of its own,
# so that Firefox can reach nothing but loopback. PICTURES=DIR keeps screenshots there.
# area: web
# cost: heavy
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --net
installed firefox-esr ip || { say "missing: firefox-esr or iproute2"; exit 0; }
ip link set lo up

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
XDG_RUNTIME_DIR=$WORK XDG_STATE_HOME=$WORK \
	"$BIN/trac" --home "$WORK/alpha" web --no-browser --json >"$WORK/address" &
PIDS+=($!)

mkdir "$WORK/profile"
cat >"$WORK/profile/user.js" <<'END'
user_pref("intl.accept_languages", "fr");
user_pref("network.manage-offline-status", false);
END
HOME=$WORK firefox-esr --headless --no-remote --marionette --profile "$WORK/profile" \
	>"$WORK/firefox.out" 2>&1 &
PIDS+=($!)
wait_for 10 "trac web has an address" test -s "$WORK/address"
wait_for 90 "Firefox listens" grep -q 'Marionette.*Listening' "$WORK/firefox.out"

/usr/bin/python3 tests/net/web/firefox_day.py "$(jq -r .address "$WORK/address")" "$WORK" ||
	fail "the day did not pass in Firefox"
assert_json '.devices[0] | .data == "erased" and .state == "distributed"' \
	trac alpha show --json FOX5490A01
say "received, wiped, tested, declared and given away in $(firefox-esr --version)"
