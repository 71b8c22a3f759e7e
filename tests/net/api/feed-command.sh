#!/usr/bin/env bash
# trac export events --after prints the same feed as the API.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
receive shop 5CG7100000
start_api shop
cursor=$(trac shop export events --after now | jq -r .cursor)
"$BIN/trac" --home "$WORK/shop" export events --after "$cursor" --wait >"$WORK/lines" &
PIDS+=($!)
receive shop 5CG7100002
wait "${PIDS[-1]}"
curl_answers 200 GET "/events?after=$cursor" -u ":$(new_token shop erp read)"
json_matches '[.events[].reference] == ["shop/1"]' cat "$WORK/out" || fail "$(cat "$WORK/out")"
[ "$(jq -c '.events[].id, .cursor' "$WORK/out")" = "$(jq -c '.id // .cursor' "$WORK/lines")" ] ||
	fail "the command prints another feed: $(cat "$WORK/lines")"

say "a workshop outside the network imports that output, whose last line is the cursor"
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
cp "$WORK/lines" "$WORK/feed.jsonl"
exits 0 trac alpha import "$WORK/feed.jsonl"
field_is alpha own_size 1 || fail "$SEEN events were imported"

refused 64 "cursor is invalid" trac shop export events --after "${cursor}A"
refused 64 "can only be used like this" trac shop export events --wait
refused 64 "can only be used like this" trac shop export events --after start --lot 7
