#!/usr/bin/env bash
# An erasure offers each note on the person's devices, in a terminal, a script, the API and the
# application. Typed text loses its direction controls.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# give SERIAL NAME: hands a device over, with a personal note and a harmless one
give() {
	receive lac "$1"
	exits 0 trac lac record given "$1" public=everyone "person=$2"
	exits 0 trac lac note "$1" "Mme ${2#* } passe lundi"
	exits 0 trac lac note "$1" "sans chargeur"
}
has_notes() { assert_json "[.notes[].text] == $2" trac lac note "$1" --json; }
in_terminal() {
	printf '%s\n' "${@:2}" | script -qec "'$BIN/trac' --home '$WORK/lac' $1" /dev/null
}

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
give 5CG1000AAA 'Sophie Durand'
give 5CG1000BBB 'Aline Petit'
give 5CG1000CCC 'Odile Morvan'
give 5CG1000DDD 'Lina Cherif'
give 5CG1000EEE 'Anne Durand'

say "a script deletes what names the person, also on a gift, and lists the rest"
exits 0 trac lac record received 5CG1000FFF maker=HP donor_type=individual 'donor=Sophie Durand'
exits 0 trac lac note 5CG1000FFF 'rappeler au 06 39 98 71 24'
says 'trac note: sans chargeur' trac lac privacy erase --name 'Sophie Durand' --yes
has_notes 5CG1000AAA '["sans chargeur"]'
has_notes 5CG1000FFF '[]'
has_notes 5CG1000EEE '["Mme Durand passe lundi", "sans chargeur"]'

say "a terminal asks about each note, and a final no changes nothing"
exits 77 in_terminal "privacy erase --name 'Aline Petit'" yes yes no
has_notes 5CG1000BBB '["Mme Petit passe lundi", "sans chargeur"]'
exits 0 in_terminal "privacy erase --name 'Aline Petit'" no yes yes
has_notes 5CG1000BBB '["Mme Petit passe lundi"]'

say "the API deletes like a script"
start_api lac
curl_answers 200 GET /openapi.json
curl_answers 200 POST /names/erase --oauth2-bearer "$(new_token lac erp names)" \
	-d '{"name": "Odile Morvan"}'
json_matches '[.erased.notes[].deleted] == [true, false]' cat "$WORK/out" || fail "$(<"$WORK/out")"
has_notes 5CG1000CCC '["sans chargeur"]'
validate_responses

say "the application has a box for each note"
enter_web lac
erase() {
	curl -sS -b "$WORK/jar" -H "Origin: $site" "$site/privacy/erase" -d 'name=Lina Cherif' \
		-d "form=$(curl -sS -b "$WORK/jar" "$site/privacy/erase" |
			grep -oPm 1 'name="form" value="\K[^"]+')" "$@"
}
erase >"$WORK/page"
says 'checked> 5CG1000DDD: Mme Cherif' cat "$WORK/page"
box=$(grep -oP 'name="\Knote\d+(?=" value="1"> 5CG1000DDD: sans chargeur)' "$WORK/page")
erase -d yes=1 -d offered=1 -d "$box=1" >/dev/null
has_notes 5CG1000DDD '["Mme Cherif passe lundi"]'

say "direction controls are dropped"
exits 0 trac lac record received 5CG1000GGG maker=HP donor_type=individual \
	"donor=Paul $(printf '\xe2\x80\xae')Roux"
exits 0 trac lac note 5CG1000GGG "$(printf '\xe2\x81\xa6')écran rayé"
has_notes 5CG1000GGG '["écran rayé"]'
says '"Paul Roux"' trac lac people --json
check_all
