#!/usr/bin/env bash
# Whether two builds of trac say the same: texts in two languages and on a terminal, JSON by its
# values, CSV, and the pages of trac web. For who rewrites a room and changes nothing.
# usage: OLD=FOLDER BUILD=build tests/lib/same.sh [VERB]     FOLDER: bin/ and locale/ of before
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/net/lib.sh
export TZ=Europe/Paris

make_authority
start_hubs hub
for name in alpha beta; do
	make_node workshop "$name" --title "Atelier $name" --commune 31555
	start "$name"
done
/usr/bin/python3 tests/lib/same.py events | trac alpha record --quiet -
trac beta record --quiet received serial=5CG8700001 maker=HP origin=external donor_type=school \
	device_type=laptop date=2025-04-02
wait_for 20 "the hub has all" field_is hub entries "$(($(field alpha own_size) + 1))"
# the pages tell how far the network is, which has to stay as it is between two builds
knows_clock() { look alpha clock_ahead_ms && [ "$SEEN" != null ]; }
wait_for 60 "the hub vouches for all" field_is alpha few_hubs 0
wait_for 60 "all is told" field_is alpha delivered "$(field alpha own_size)"
wait_for 60 "alpha has heard what time it is" knows_clock

# pages BIN FOLDER: the pages of trac web, without what each session draws
pages() {
	local at enter page jar=$WORK/jar
	mkdir -p "$2" "$WORK/run"
	rm -f "$WORK/at" "$jar"
	next_port
	XDG_RUNTIME_DIR=$WORK/run XDG_STATE_HOME=$WORK/run LC_ALL=fr_FR.UTF-8 "$1/trac" \
		--home "$WORK/alpha" web --port "$PORT" --no-browser --json >"$WORK/at" &
	wait_for 10 "an address" test -s "$WORK/at"
	at=$(sed 's/.*"address": "//; s/".*//' "$WORK/at")
	enter=$(curl -s "$at" | sed -n 's|.*url=/\([^"]*\)".*|\1|p')
	at=${at%%\?*}
	curl -sfL -c "$jar" -o /dev/null "$at$enter"
	for page in '' scan import devices 'devices?data=1' device/5CG8600005 device/S4EUNX0M716 \
		lots lots/LYCEE-1 print node privacy; do
		curl -sf -b "$jar" "$at$page" |
			sed -E 's/(form=|value=")[0-9a-f]{32}//' >"$2/${page//\//-}.html"
	done
	kill %%
	wait %% || true
}

/usr/bin/python3 tests/lib/same.py verbs "$OLD/bin" "$BIN" "$WORK" "${1:-}" ||
	fail "trac says something else"
pages "$OLD/bin" "$WORK/old.pages"
pages "$BIN" "$WORK/new.pages"
diff -r "$WORK/old.pages" "$WORK/new.pages" >"$WORK/pages" ||
	fail "pages differ: $(head -c 3000 "$WORK/pages")"
say "the same"
