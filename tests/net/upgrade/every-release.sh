#!/usr/bin/env bash
# The homes, backups and signed documents of each released version open whole. The homes of the
# workshops are those of a crash.
# usage: every-release.sh [--list | VERSION]
# area: upgrade
# cost: light quick sanitized split
. "$(dirname "$0")/../begin.bash"
[ "${1:-}" != --list ] || exec awk '!/^#/ { print $1 }' tests/stored/releases.tsv
[ $# -gt 0 ] || { "$0" --list | xargs -n 1 "$0"; exit; }
. tests/net/backup/workshop.bash

VERSION=$1
open_stored network "$VERSION"

# has_all NODE: checks everything that alpha had before its backup
has_all() {
	local events='[.devices[0].events[] | [.id, .kind]]'
	assert_json "$events == $(jq -c "$events" "$WORK/shown.json")
		and .devices[0].data == \"erased\" and all(.devices[0].events[]; .proof == \"proved\")" \
		trac "$1" show 5CG8STORE1 --json
	is_since 0.2.0 || [ "$1" = alpha ] || return 0 # Backups of 0.1.0 have only the logs.
	rm -f "$WORK/fetched"
	exits 0 trac "$1" attach --get "$(sha256sum <"$WORK/report.pdf" | head -c 64)" "$WORK/fetched"
	cmp "$WORK/report.pdf" "$WORK/fetched"
	says unknown.txt trac "$1" review
	is_since 0.3.0-early || return 0
	says 'Anne Morvan' trac "$1" people
	says 'charnière cassée' trac "$1" note 5CG8STORE1
	shows "$1" 5CG8ERASE1 received || fail "$1 lacks the copy of the redacted event"
	! grep -rla Kowalczyk "$WORK/$1" || fail "the erased name is back"
	! is_since 0.3.0 || says 'Zoe Quelennec' trac "$1" household 5CG8STORE2
}
has_last_event() { shows "$1" "$(<"$WORK/$1.last")" received || fail "$1 has lost an event"; }

say "documents verify without a node"
verify() { trac nobody verify "$1" --authority "$VKEY" "${@:2}"; }
assert_json '.proved >= 3 and .missing == []' verify "$WORK/device.bundle" --json
says "This certificate is genuine" verify "$WORK"/certificate/*.pdf
! is_since 0.2.0 || says "signed:" verify "$WORK/publication"

say "the homes open, and the network goes on"
for node in authority lille alpha; do start $node; done
has_all alpha
has_last_event alpha
says alpha/2 trac alpha beneficiary "$(<"$WORK/token")"
receive alpha 5CG8TODAY1
for node in authority lille alpha; do
	wait_for 30 "$node has the new event" shows $node 5CG8TODAY1 received
	field_is $node quarantine false || fail "$node mistakes its store for an old copy"
done
wait_for 30 "the hub cosigns" json_matches '[.. | .hubs? | numbers] | any(. > 0)' \
	trac alpha show 5CG8TODAY1 --json
if is_since 1.0.0; then
	start solo
	has_last_event solo
	says 'Karim Benali' trac solo people
fi
stop alpha

say "the backup restores the workshop"
keys=(--keys "$WORK/alpha/keys")
! is_since 0.2.0 || keys=("${PASSPHRASE[@]}")
exits 0 trac restored restore --from "$WORK/backup" "${keys[@]}"
cmp "$WORK"/{alpha,restored}/keys/sign.key
start restored
wait_for 30 "the later events are back" shows restored 5CG8TODAY1 received
has_all restored
check_all
