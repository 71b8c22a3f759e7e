# shellcheck shell=bash
# Steps for the tests of a small region, as the manual describes them. Source it after lib.sh.

echo 'correct horse battery staple' >"$WORK/passphrase"
SEALED=(--passphrase-file "$WORK/passphrase")

# invite SERVER NAME: admits a workshop, whose only configured peer is then that server
invite() {
	exits 0 trac "$2" join --yes "$(BIN=$TODAY trac "$1" invite "$2" --commune 31555 --quiet)"
	saved "$2"
	start "$2"
	BIN=$TODAY joined "$2"
}
# add_inviting_hub NAME
add_inviting_hub() {
	start_hubs "$1"
	exits 0 trac authority member delegate "$1" 76
	joined "$1"
}
# lose_disk NAME: replaces the running node by a backup that is made now, and starts that
lose_disk() {
	exits 0 trac "$1" backup --keys "${SEALED[@]}" "$WORK/$1.backup"
	stop "$1"
	rm -rf "${WORK:?}/$1" "$WORK/$1.fence"
	exits 0 trac "$1" restore --keys "$WORK/$1.backup" "${SEALED[@]}"
	saved "$1"
	start "$1"
}
restart() { stop "$1" && start "$1"; }
# alerts_match NAME FILTER: true if the list of that node's alerts satisfies a jq filter
alerts_match() { json_matches ".alerts | $2" trac "$1" status --json; }
has_no_alert() { alerts_match "$1" '. == []'; }
# awaits MEMBERS: true if the authority's only alert names those members, and the remedy
awaits() {
	alerts_match authority "length == 1 and (.[0] | test(\"awaits: $1\\\\. .*recover --consent\"))"
}
