#!/usr/bin/env bash
# trac config validates a setting, keeps the rest of tracd.conf, and makes tracd reload it.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
conf=$WORK/alpha/tracd.conf
says 'is not running' trac alpha config set api_rate 60
start alpha

say "the list is a valid file with the same settings, and each value can be set again"
trac alpha config list --json >"$WORK/before"
trac alpha config list >"$WORK/list"
cp "$WORK/list" "$conf"
for name in $(jq -r 'keys - ["member", "role", "scope"] | .[]' "$WORK/before"); do
	mapfile -t values < <(trac alpha config get "$name")
	exits 0 trac alpha config set "$name" "${values[@]:-}"
done
trac alpha config list --json | diff "$WORK/before" - || fail "the settings have changed"

say "any text comes back as it was typed"
# shellcheck disable=SC2016  # nothing may be expanded
for text in 'a "b" \ ${HOME} #c' "l'été /* x */ // y" '« z » {} = contact' ''; do
	exits 0 trac alpha config set contact "$text"
	[ "$(trac alpha config get contact)" = "$text" ] || fail "$text: $(grep contact "$conf")"
done

say "tracd uses the new value, or names the setting that needs a restart"
assert_json '.reloaded and .late == null' trac alpha config set witness_policy 2 --json
field_is alpha witness_policy 2 || fail "tracd has not reloaded"
says 'only after a restart: http' trac alpha config set http 127.0.0.1:0

say "a refused value changes nothing"
cp "$conf" "$WORK/kept"
refused 78 'Expected: a number' trac alpha config set api_rate 0
refused 78 'Expected: one line' trac alpha config set contact $'a\nrole = "hub"'
refused 64 'did you mean contact?' trac alpha config set contakt x
refused 64 'has one value' trac alpha config set title Atelier du Lac
refused 65 'postal' trac alpha config set commune 67000
refused 64 identity trac alpha config set member beta
refused 64 'trac scope' trac alpha config set scope all
cmp "$conf" "$WORK/kept" || fail "the file has changed"
exits 0 trac alone init standalone --name Alone --commune Muret
[ "$(trac alone config get commune)" = 31395 ] || fail "Muret is not 31395"
refused 78 'nothing was changed' trac alone config set peers "$JOIN"
refused 64 '97411' trac other init standalone --name Other --commune saint-denis

say "a file that a person wrote keeps its comments and its other settings"
printf '%s\r\n' $'\xef\xbb\xbf# title = "old"' 'member = alpha  role = workshop' 'title = « Lac »' \
	'peers = { # the authority' "  \"$JOIN\"," '}' "peers += {\"${JOIN%@*}\"}" \
	'/* peers = {} */ hosting = "peers = x"' >"$conf"
printf 'api_rate=5' >>"$conf"
exits 0 trac alpha config set peers "$JOIN"
exits 0 trac alpha config set api_rate 7
exits 0 trac alpha config set title Pont
assert_json ".peers == [\"$JOIN\"] and .api_rate == \"7\" and .title == \"Pont\"
	and .hosting == \"peers = x\" and .role == \"workshop\"" trac alpha config list --json
[ "$(grep -c '# title = "old"\|/\* peers = {} \*/' "$conf")" = 2 ] || fail "a comment is lost"

say "an invalid file is repaired one setting at a time"
printf 'hubs_to_dial = 99\nlog_level = loud\n' >>"$conf"
refused 78 'another setting is invalid' trac alpha config set hubs_to_dial 2
exits 0 trac alpha config set log_level note
exits 0 "$BIN/tracd" --home "$WORK/alpha" -n
