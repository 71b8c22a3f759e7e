#!/usr/bin/env bash
# Starts the nodes of network.py, which run until the standard input is closed. A line on that
# input moves all clocks to the next 3rd of a month, when workshops report their households.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. tests/net/lib.sh
. tests/net/device/network.bash
START_HUB=start_public_hub network alpha beta >&2
apis=()
for shop in alpha beta; do
	next_port
	token=$(trac $shop token add walker --scope read,write,names --quiet)
	apis+=("http://127.0.0.1:$PORT/api/v1" "$token")
	"$BIN/trac" --home "$WORK/$shop" api --listen "127.0.0.1:$PORT" &>"$WORK/$shop/api.log" &
	PIDS+=($!)
	wait_for 20 "the API answers" curl -sf "http://127.0.0.1:$PORT/api/v1/openapi.json"
done
wait_for 60 "alpha has the address of the pages" knows_pages alpha
echo "$BIN $WORK ${apis[*]}"
read -r || exit 0

late_clock >&2
third=$(date -u -d "$(date -u +%Y-%m-03) 18:00 UTC 1 month" +%s)
late=(env "LATE_S=$((third - EPOCHSECONDS))" "LD_PRELOAD=$LATE")
{
	for node in alpha beta hub authority; do stop $node; done
	for node in authority hub alpha beta; do start $node "${late[@]}"; done
	for shop in alpha beta; do "${late[@]}" "$BIN/trac" --home "$WORK/$shop" indicators send --yes; done
	wait_for 120 "the hub has all reports" has_reports hub alpha beta
} >&2
echo reported
read -r || true
