#!/usr/bin/env bash
# The coordinator's page sorts its workshops, names what is urgent, shows no zero for a workshop
# that has recorded nothing, and invites a new one.
# PICTURES=DIR keeps the page and its stylesheet there.
# area: pages
# cost: light
. "$(dirname "$0")/../begin.bash"
kept=${PICTURES:-}

make_authority
make_node workshop alpha --commune 31555 --title 'Atelier <Alpha>'
make_node workshop beta --commune 34172 --title 'Atelier Beta'
make_node workshop gamma --commune 82121 --title 'Atelier Gamma'
start alpha
start beta
last=$(date -d "$(date +%Y-%m-15) -1 month" +%Y-%m)

give() { # NODE SERIAL [FIELD=VALUE...]
	local device=(serial="$2" maker=HP)
	trac "$1" record --quiet received "${device[@]}" origin=external donor_type=company \
		device_type=laptop date="$last-02"
	trac "$1" record --quiet identified "${device[@]}" device_type=laptop "${@:3}" date="$last-03"
	trac "$1" record --quiet made_available "${device[@]}" mode=donation \
		recipient_type=final_user public=everyone department=31 date="$last-04"
}
give alpha 5CG8123AA1 no_medium=yes
give alpha 5CG8123AA2 no_medium=yes
trac beta record --quiet received serial=5CG8123BB0 maker=HP origin=external donor_type=company \
	device_type=laptop date="$((${last%-*} - 1))-06-01"
give beta 5CG8123BB1 medium=S4EUNX0M715:ssd
wait_for 30 "the server has counted all" \
	json_matches '[.workshops[].given] | add == 3' trac authority workshops --json

enter_web authority
page() { curl -sf -b "$WORK/jar" "$site$1"; }
menu=$(page '/region?lang=en' |
	sed -n '/<nav id="menu"/,/<.nav>/s/^<li><a href="\([^"]*\).*/\1/p' | xargs)
[[ $menu = "/region / /devices /report "*/more && $menu != */tray* ]] || fail "the menu of a hub: $menu"
says 'href="/tray"' page /more
[[ $(page /region) != *'are due by'* ]] || fail "a date is promised for overdue totals"
# rows QUERY: the text of the table of workshops, one line for each row
rows() { page "/region?$1" | grep '<a href="/region/' | sed 's/<[^>]*>/ /g' | tr -s ' '; }
ordered() { # QUERY NAMES
	local got
	got=$(rows "$1" | grep -o 'Alpha\|Beta\|Gamma' | xargs)
	[ "$got" = "$2" ] || fail "?$1: $got, not $2"
}
ordered '' 'Beta Gamma Alpha'
ordered sort=name 'Alpha Beta Gamma'
ordered 'sort=name&reverse=1' 'Gamma Beta Alpha'
ordered sort=given 'Alpha Beta Gamma'
ordered sort=nonsense 'Beta Gamma Alpha'
says 'Beta Montpellier (34)' rows ''
says '1 left without a recorded wipe last contact: today today 1 0 1' rows ''
says 'Gamma Montauban (82) Silent last contact: never never – – –' rows ''
says '&#60;Alpha&#62; Toulouse (31)' rows ''
# No device is declared refurbished, so no total could change I03.
says 'Up to date last contact: today today 2 0 2' rows ''
says 'aria-sort="descending"><a href="?sort=given&amp;reverse=1"' page '/region?sort=given'
says "$(LC_ALL=C date -d "$last-15" +%B) 2\"><rect" page /region
says '<h1>Atelier Beta</h1>' page /region/beta
exits 22 page /region/nobody
says 'beta,"Atelier Beta",34,Occitanie,1,0,1' page '/region?csv=1'
says ",missing,ready,from,to" page '/region?csv=1'
says ",0,${last%-*}-01,${last%-*}-12" page '/region?csv=1'
says "$site/region" curl -s -o /dev/null -w '%{redirect_url}' "$site/?enter=used"

say "the months have the status of the indicators"
# this_month: collected, refurbished, erased, given, and given to low-income households
this_month() { page /region | sed -n 's/<[^>]*>/ /g; s/.*(so far)//p' | xargs; }
[ "$(this_month)" = '0 0 0 0 0' ] || fail "a month without events: $(this_month)"
trac alpha record --quiet received serial=5CG8123AA3 maker=HP origin=external donor_type=company \
	device_type=laptop
trac alpha record --quiet identified serial=5CG8123AA3 maker=HP device_type=laptop no_medium=yes
trac alpha record --quiet refurbished_declared serial=5CG8123AA3 maker=HP
trac alpha record --quiet made_available serial=5CG8123AA3 maker=HP mode=donation \
	recipient_type=final_user public=low_income department=31
wait_for 30 "the hand-over is counted, and not yet attributed" json_matches \
	'.figures[] | .at_most == "1"' trac authority indicators I03 --from "$(date +%Y-%m)" --json
[ "$(this_month)" = '1 1 1 1 0 to 1' ] || fail "a hand-over that is not attributed: $(this_month)"

say "an invitation"
form=$(page /invite | sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' | tail -n 1)
invite() {
	curl -sf -b "$WORK/jar" -H "Origin: $site" "$site/invite" -d "form=$form&title=Delta&$1"
}
says 'value="--list"' invite 'name=--list&commune=46042'
says 'Send this invitation' invite 'name=delta&commune=46042'
assert_json '[.invitations[] | [.name, .commune]] == [["delta", "46042"]]' \
	trac authority invite --list --json

if [ "$kept" ]; then
	page '/region?lang=fr' >/dev/null
	page /region >"$kept/coordinator.html"
	page /style.css >"$kept/app.css"
fi

if late_clock; then
	say "ten weeks later, the months of the silent workshops are not known"
	for node in alpha beta authority; do stop "$node"; done
	export LATE_S=$((70 * 86400))
	start authority env "LD_PRELOAD=$LATE"
	rm -r "$WORK/run" "$WORK/address"
	LD_PRELOAD=$LATE enter_web authority
	# The dates of files do not follow the late clock, so the new ticket looks expired.
	ticket=$(jq -r '.address | sub(".*="; "")' "$WORK/address")
	find "$WORK/run" -name "ticket-$ticket" -exec touch -d "+$LATE_S seconds" {} +
	curl -sf -o /dev/null -c "$WORK/jar" "$site/?enter=$ticket"
	page '/region?lang=en' >/dev/null
	[ "$(this_month)" = '– – – – –' ] || fail "a month of silence: $(this_month)"
	says "$(LC_ALL=C date -d "$last-15" +%B) 2, " page /region
	says 'not yet known"><rect' page /region
fi
check_all
