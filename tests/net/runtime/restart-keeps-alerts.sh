#!/usr/bin/env bash
# A restart changes neither what a node asks of its administrator, nor what it was told. This test
# has the states that tests/net/lab/pairs.py does not reach, and a restored authority's whole story.
# area: runtime
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/region.bash

crash() {
	kill -KILL "$(pid_of "$1")"
	wait "$(pid_of "$1")" 2>/dev/null || true
	start "$1"
}
attests() {
	prints 'this file is complete as of' \
		trac lac certificate --donor 21310555400017 -o "$(mktemp -dp "$WORK")"
}
doctor_reports() {
	json_matches "any(.checks[]; (.good | not) and $2)" trac "$1" doctor --json 2>/dev/null
}
# add_absent_peer NAME PEER: a quarantine of that node then waits for ever, since nothing listens
add_absent_peer() {
	next_port
	exits 0 trac "$1" join "$(field "$2" link_key)@127.0.0.1:$PORT"
}

make_authority
for workshop in lac mer pont; do invite authority $workshop; done
exits 0 trac lac record received LAC0000001 maker=HP device_type=laptop donor=21310555400017 \
	donor_type=local_authority
wait_for 30 "the authority attests" attests

say "a restored authority names the members that it awaits, and remembers those that have answered"
stop mer
lose_disk authority
wait_for 90 "the authority awaits mer" awaits mer
doctor_reports authority '(.says | test("awaits: mer"))' || fail "trac doctor is silent"
! attests || fail "the authority attests while it awaits a member"
stop pont
crash authority
awaits mer || fail "the restart has changed the alert: $(trac authority status)"

say "meanwhile it is not in quarantine, and signs its own log"
assert_json '.quarantine == false' trac authority status --json
receive authority AUT0000001
wait_for 60 "lac has the authority's event" shows lac AUT0000001

say "consent lasts"
exits 0 trac authority recover --consent --yes
has_no_alert authority || fail "the consent leaves an alert"
crash authority
has_no_alert authority || fail "the restart has brought the doubt back"
wait_for 60 "the authority attests" attests
say "a workshop that is restored now does not wait for the absent members"
lose_disk lac
wait_for 90 "lac leaves its quarantine" field_is lac quarantine false

say "consent does not apply to the next restore"
lose_disk authority
wait_for 90 "the authority awaits the two" awaits 'mer, pont'
start mer
start pont
wait_for 60 "their answers end the doubt" has_no_alert authority

say "consent to the end of a quarantine lasts too"
add_absent_peer mer pont
stop authority
lose_disk mer
exits 0 trac mer recover --consent --yes
crash mer
! prints 'recover --consent' trac mer recover || fail "trac recover asks for the consent again"
start authority
wait_for 90 "one answer ends the quarantine" field_is mer quarantine false

say "a quarantine has an alert, even if its cause was found before the last start"
receive pont PONT000000
wait_for 60 "pont has signed once" shows authority PONT000000
add_absent_peer pont mer
stop pont
cp -a "$WORK/pont" "$WORK/pont.image"
cp -a "$WORK/pont.fence" "$WORK/pont.image.fence"
start pont
receive pont PONT000001
wait_for 60 "pont publishes" shows authority PONT000001
stop pont
rm -r "$WORK/pont" "$WORK/pont.fence"
mv "$WORK/pont.image" "$WORK/pont"
mv "$WORK/pont.image.fence" "$WORK/pont.fence"
start pont
wait_for 60 "pont finds that it is an old copy" field_is pont quarantine true
wait_for 60 "its event returns" shows pont PONT000001
restart pont
doctor_reports pont '(.todo // "" | test("recover"))' || fail "no step: $(trac pont doctor)"

say "an incident lasts until a reload, and no longer"
next_port
exits 0 trac lac config set http_metrics "127.0.0.1:$PORT"
is_healthy() { curl -sf "http://127.0.0.1:$PORT/health" >/dev/null; }
stop lac
rm "$WORK"/lac/bench/private.db*
start lac
wait_for 30 "lac reports the loss" alerts_match lac 'any(test("was missing"))'
! is_healthy || fail "/health ignores a new incident"
crash lac
is_healthy || fail "a supervisor would restart the node for ever"
doctor_reports lac '(.todo // "" | test("reload"))' || fail "no step: $(trac lac doctor)"
says reload trac lac status
alerts_match lac 'any(test("was missing"))' || fail "the restart has cleared an incident"
exits 0 trac lac reload
restart lac
alerts_match lac 'all(test("was missing") | not)' || fail "the restart has brought it back"

say "a restore of the private data ends only the incidents that ask for it"
exits 0 trac lac backup "$WORK/lac.private"
crash_without_files() {
	kill -KILL "$(pid_of lac)"
	wait "$(pid_of lac)" 2>/dev/null || true
	rm "$WORK"/lac/bench/private.db* "$WORK/lac/store/journal"
	start lac
}
receive lac LAC0000002
crash_without_files
wait_for 30 "lac reports both" alerts_match lac 'any(test("was missing")) and any(test("journal"))'
stop lac
exits 0 trac lac restore --private "$WORK/lac.private"
start lac
alerts_match lac 'all(test("was missing") | not) and any(test("journal"))' ||
	fail "$(trac lac status)"
exits 0 trac lac reload

say "a damaged list of incidents does not prevent the start"
stop lac
head -c 300 "$WORK/lac/tracd.conf" >"$WORK/lac/last-incidents"
start lac
check_places lac
check_all
