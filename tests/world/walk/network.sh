#!/usr/bin/env bash
# Starts the nodes of network.py, which run until the standard input is closed.
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
network alpha beta >&2
token=$(trac alpha token add walker --scope read --quiet)
next_port
"$BIN/trac" --home "$WORK/alpha" api --listen "127.0.0.1:$PORT" &>"$WORK/alpha/api.log" &
PIDS+=($!)
wait_for 20 "the API answers" curl -sf "http://127.0.0.1:$PORT/api/v1/openapi.json"
echo "$BIN $WORK http://127.0.0.1:$PORT/api/v1 $token"
read -r || true
