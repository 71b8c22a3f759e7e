#!/usr/bin/env bash
# A restore revives no invitation that was revoked or used after the backup. This also holds for a
# backup of version 1.5.0, which contains the invitations.
# area: backup
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash

open_stored invitations 1.5.0
start authority
revoked=$(<"$WORK/shop.invitation") used=$(<"$WORK/alpha.invitation")
exits 0 trac authority backup "$WORK/new"
says invitations/ tar -tf "$WORK/old/home.tar.gz"
exits 0 trac authority invite --revoke shop
exits 0 trac alpha join --yes "$used"
publishes alpha 5CG8INV001
cp -a "$WORK/authority/keys" "$WORK/keys"

for backup in new old; do
	say "the $backup backup"
	stop authority
	rm -r "$WORK"/authority{,.fence}
	exits 0 trac authority restore --from "$WORK/$backup" --keys "$WORK/keys"
	start authority
	assert_json '.invitations == []' trac authority invite --list --json
done
wait_for 60 "the authority has its members again" member_is alpha true
joins() { trac beta join --yes "$(invite authority beta --commune 31555)"; }
wait_for 60 "the authority admits again" joins
refused 77 "does not know this invitation" trac shop join --yes "$revoked"
check_all
