#!/usr/bin/env bash
# trac web reports that --port has no effect while the application runs on another port.
# rooms: cli/web/web
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

make_authority
enter_web authority
next_port
refused 0 '--port has no effect' trac authority web --no-browser --json --port "$PORT"
json_matches ".address | startswith(\"${site:?}/\")" cat "$WORK/out" || fail "$(cat "$WORK/out")"
exits 0 trac authority web --no-browser --port "${site##*:}"
[ ! -s "$WORK/err" ] || fail "a warning about the port in use: $(cat "$WORK/err")"
