#!/usr/bin/env bash
# The page that corrects a wipe makes its link "Go back" early, and writes it after many texts.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
enter_web lac
arrive lac 5CG1000AA1 02
wipe lac 5CG1000AA1 03 success
exits 0 curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site/event?entry=lac/1&device=5CG1000AA1"
grep -q 'href="/device/5CG1000AA1"[^>]*>Go back' "$WORK/out" || fail "$(grep 'Go back' "$WORK/out")"
