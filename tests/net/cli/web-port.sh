#!/usr/bin/env bash
# While the application runs, trac web reports the options that it cannot apply.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
enter_web authority
next_port
refused 0 '--port has no effect' trac authority web --no-browser --json --port "$PORT"
json_matches ".address | startswith(\"${site:?}/\")" cat "$WORK/out" || fail "$(cat "$WORK/out")"
exits 0 trac authority web --no-browser --port "${site##*:}"
[ ! -s "$WORK/err" ] || fail "a warning about the port in use: $(cat "$WORK/err")"
refused 64 'use either --listen or --proxy' \
	trac authority web --no-browser --listen 127.0.0.1 --proxy https://atelier.example
