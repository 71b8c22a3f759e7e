#!/usr/bin/env bash
# The log reports good news with a time, and an address serves monitoring and nothing else.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

logged() { grep -Eq "$1" "$WORK/alpha/tracd.log"; }
status_of() { curl -s -o "$WORK/body" -w '%{http_code}' -H 'Host: node.example' "http://127.0.0.1:$metrics$1"; }
# A desktop's terminal inherits this variable, although it is not the journal.
export JOURNAL_STREAM=1:1

make_authority
make_node workshop alpha
next_port
metrics=$PORT
exits 0 trac alpha config set http_metrics "*:$metrics"
start alpha
wait_for 30 "the admission is logged" logged 'alpha is admitted to the network'
wait_for 30 "its alert ends" logged 'alert ended: this node is not a member yet'
stop authority
wait_for 60 "the loss is logged" logged 'cannot be reached'
start authority
wait_for 60 "the return is logged" logged 'is reachable again after [0-9]+ s'
wait_for 30 "the peer is named" logged 'connected to authority'
! grep -Ev '^20[0-9-]{8}T[0-9:]{8}[+-][0-9]{4} tracd' "$WORK/alpha/tracd.log" || fail "a line has no time"

say "only three paths are served"
for path in /health /ready /metrics; do [ "$(status_of $path)" = 200 ] || fail "$path: $(cat "$WORK/body")"; done
for path in / /verify /style.css /logs/alpha/checkpoint /metrics/../logs/alpha/checkpoint; do
	[ "$(status_of $path)" = 404 ] || fail "$path is served"
done
rm "$WORK"/alpha/recovery-confirmed
trac alpha reload >/dev/null
status_of /metrics >/dev/null
grep -qx 'tracd_alerts 1' "$WORK/body" || fail "$(grep ^tracd_alerts "$WORK/body")"
[ "$(grep '^tracd_alerts_by_cause.* [1-9]' "$WORK/body")" = \
	'tracd_alerts_by_cause{cause="sealed_keys"} 1' ] || fail "$(grep ^tracd_alerts "$WORK/body")"

say "trac doctor names what the legal notice lacks"
legal() { trac authority doctor --json | jq -r '.checks[] | select(.check == "legal") | .says'; }
for setting in 'http 127.0.0.1:0' 'http_public 127.0.0.1:0' 'publisher Hub' \
	'contact hub@example.org'; do
	# shellcheck disable=SC2086  # The name and its value are two words.
	exits 0 trac authority config set $setting
done
[[ $(legal) = *'empty: publishing_director, hosting' ]] || fail "$(legal)"
trac authority config set publishing_director Someone >/dev/null
trac authority config set hosting Somewhere >/dev/null
[[ $(legal) = *'is complete' ]] || fail "$(legal)"

say "the log of tracd-run can be rotated"
trac lac init standalone --name Lac --commune 31555 >/dev/null
TRAC_HOME=$WORK/lac "$BIN/tracd-run" --background
trap 'trac lac stop >/dev/null; cleanup' EXIT
wait_for 20 "the start is logged" grep -q 'is up' "$WORK/lac.log"
mv "$WORK/lac.log" "$WORK/lac.log.1"
trac lac reload >/dev/null
wait_for 20 "a new file is begun" grep -q 'settings read again' "$WORK/lac.log"
