#!/usr/bin/env bash
# A lot belongs to its donor and its workshop. Lots that only share a name stay apart in
# certificates, exports, lists and actions, at a workshop and at a hub.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"

A=12345678200010 B=98765432400019 C=21310555400017 LOT=MAIRIE-7
OF_A=5CG1000AAA OF_B=5CG7777BBB OF_C=5CG3333CCC OF_NOBODY=5CG4444DDD
# arrive NODE SERIAL FIELD=VALUE...
arrive() {
	trac "$1" record --quiet received serial="$2" maker=HP device_type=laptop \
		donor_type=company lot=$LOT "${@:3}"
}
settle() {
	local node
	for node in alpha beta gamma; do
		wait_for 30 "$node has signed its log" field_is $node unpublished 0
	done
	for node in authority alpha; do
		wait_for 60 "$node has all events" field_is $node entries "$1"
	done
}
# has_only SERIALS FILE: of the four devices, the file names exactly these
has_only() {
	local found
	found=$(grep -aoE "$OF_A|$OF_B|$OF_C|$OF_NOBODY" "$2" | sort -u | xargs)
	[ "$found" = "$1" ] || fail "$2 names \"$found\", not \"$1\""
}
# certifies SERIALS NODE OPTION...: the pages and the proof have these devices, and they verify
certifies() {
	rm -rf "$WORK/proof"
	exits 0 trac "$2" certificate -o "$WORK/proof" "${@:3}"
	pdftotext "$WORK"/proof/*.pdf "$WORK/text"
	has_only "$1" "$WORK/text"
	[[ $* != *--lot* ]] || has_only "$1" "$WORK"/proof/*.bundle
	assert_json '.pages == "same"' trac authority verify "$WORK"/proof/*.pdf --json
}
# prints_only SERIALS NODE COMMAND...
prints_only() {
	exits 0 trac "${@:2}"
	has_only "$1" "$WORK/out"
}

make_authority
for name in alpha beta gamma; do
	make_node workshop $name --commune 31555
	keep_all_logs $name
	start $name
done
trac alpha record --quiet donation_announced donor_type=company donor=$A count=1 lot=$LOT
arrive alpha $OF_A
arrive beta $OF_B donor=$B
arrive gamma $OF_NOBODY
settle 4

say "at a workshop, the name denotes its own lot"
certifies $OF_A alpha --lot $LOT
certifies $OF_A alpha --donor $A
prints_only $OF_A alpha export devices --lot $LOT
prints_only $OF_A alpha lot $LOT --all
prints_only $OF_A alpha stock --lot $LOT
assert_json '.devices == 1' trac alpha delivery --lot $LOT --pdf "$WORK/note.pdf" --json
assert_json '.devices == 1' trac alpha record stocked place=shop --lot $LOT --dry-run --json
enter_web alpha
curl -sf -b "$WORK/jar" -o "$WORK/page" "$site/lots/$LOT"
has_only $OF_A "$WORK/page"

say "a hub needs the donor or the workshop"
refused 64 "several workshops" trac authority certificate --lot $LOT -o "$WORK/proof"
refused 64 "several workshops" trac authority export devices --lot $LOT
refused 64 "several workshops" trac authority lot $LOT
certifies $OF_B authority --lot $LOT --donor $B
certifies $OF_A authority --lot $LOT --donor $A
prints_only $OF_B authority lot $LOT --donor $B --all
prints_only $OF_NOBODY authority export devices --lot $LOT --member gamma
prints_only $OF_B authority export events --lot $LOT --donor $B
! grep $A "$WORK/out" || fail "the export has another donor's announcement"

say "a shipment under that name is received, and does not join the workshop's own lot"
trac beta record --quiet transfer_sent $OF_B recipient=alpha nature=ownership
trac gamma record --quiet transfer_sent $OF_NOBODY recipient=beta nature=ownership
settle 6
assert_json '.recorded == 1' trac alpha record transfer_received --lot $LOT --json
assert_json '.devices[0].holder == "alpha"' trac alpha show $OF_B --json
settle 7
certifies $OF_B alpha --lot $LOT --donor $B

say "a workshop that uses the name for several donors must choose one for a certificate"
arrive alpha $OF_C donor=$C
settle 8
refused 64 "Add --donor" trac alpha certificate --lot $LOT -o "$WORK/proof"
says $OF_C trac alpha export devices --lot $LOT
grep -q $OF_A "$WORK/out" || fail "the export of the lot lacks its first donor's device"
certifies $OF_C alpha --lot $LOT --donor $C
prints_only $OF_C alpha export devices --lot $LOT --donor $C
prints_only $OF_C alpha stock --lot $LOT --donor $C

say "so must a program"
token=$(trac alpha token add erp --scope read,documents,names --quiet)
next_port
"$BIN/trac" --home "$WORK/alpha" api --listen "127.0.0.1:$PORT" &>"$WORK/alpha/api.log" &
PIDS+=($!)
api() { curl -s --oauth2-bearer "$token" -o "$WORK/answer" "http://127.0.0.1:$PORT/api/v1$1" "${@:2}"; }
wait_for 20 "the API answers" api /openapi.json
POST=(-w '%{http_code}' -H 'Content-Type: application/json' --data-binary)
says 400 api /certificates "${POST[@]}" "{\"lot\": \"$LOT\"}"
says 200 api /certificates "${POST[@]}" "{\"lot\": \"$LOT\", \"donor\": \"$C\"}"
pdftotext "$WORK/answer" "$WORK/text"
has_only $OF_C "$WORK/text"

say "a certificate of 1.2.0, for which a lot was its name alone, still verifies"
open_stored shared-lot 1.2.0
assert_json '.devices == 2' trac nobody verify "$WORK"/old/*.pdf --authority "$VKEY" --json
