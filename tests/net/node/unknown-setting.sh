#!/usr/bin/env bash
# The error for an unknown setting says how to list the settings.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

advice='tracd --print-sample'
make_authority
echo 'colour = "blue"' >>"$WORK/authority/tracd.conf"
for language in en fr; do
	LANGUAGE=$language refused 78 "$advice" trac authority reload
done
stop authority
refused 78 "$advice" "$BIN/tracd" --home "$WORK/authority"
says move_hand_overs "$BIN/tracd" --print-sample
