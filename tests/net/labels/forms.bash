# shellcheck shell=bash
# Sends the forms of the application. Source this file after lib.sh.
# shellcheck disable=SC2154  # enter_web sets site
export XDG_STATE_HOME=$WORK/state

get() { curl -sL -b "$WORK/jar" -H 'Accept-Language: en' "$site$1" "${@:2}"; }
text() { sed 's/<[^>]*>/ /g' | tr -s ' \n' ' '; }
hidden() { grep -o "name=\"$1\" value=\"[^\"]*" | sed 's/.*"//'; }
# post PATH FIELD=VALUE...
post() {
	local field fields=()
	for field in "form=$(get /import | hidden form | sed -n 1p)" "${@:2}"; do
		fields+=(--data-urlencode "$field")
	done
	get "$1" -H "Origin: $site" "${fields[@]}"
}
# act KIND SERIAL FIELD=VALUE...: sends the form of a device's page, and sets ACT to the action's id
act() {
	get "/device/$2?act=$1" >"$WORK/form"
	ACT=$(hidden id <"$WORK/form" | sed -n 1p)
	post /act "act=$1" "id=$ACT" "device=$(hidden device <"$WORK/form" | sed -n 1p)" "${@:3}" >"$WORK/page"
	grep -q 'Recorded at' "$WORK/page" || fail "the form was not recorded: $(text <"$WORK/page")"
}
