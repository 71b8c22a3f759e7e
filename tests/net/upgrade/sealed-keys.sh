#!/usr/bin/env bash
# The sealed keys of each released version restore what they hold.
# area: upgrade
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

say "0.2.0 sealed the keys of beneficiaries, but no settings"
open_stored network 0.2.0
says "again with trac privacy forget TOKEN" trac whole restore --from "$WORK/backup" "${PASSPHRASE[@]}"
diff -r "$WORK"/{alpha,whole}/private
refused 64 "does not identify its node" trac bare restore --keys "$WORK/backup/keys.sealed" \
	"${PASSPHRASE[@]}"
exits 0 trac bare restore workshop --keys "$WORK/backup" --name alpha --commune 31555 \
	--authority "$VKEY" --peer "$JOIN" "${PASSPHRASE[@]}"
diff -r -x recovery.key "$WORK"/{alpha,bare}/keys

say "a new backup with a passphrase does not replace such a file"
rm -r "$WORK/alpha/private"
start alpha
cp "$WORK/backup/keys.sealed" "$WORK/before"
says 'was not removed' trac alpha backup "$WORK/backup" --keys "${PASSPHRASE[@]}"
cmp "$WORK/backup/keys.sealed" "$WORK/before"

for VERSION in $(stored_versions network); do
	is_since 0.3.0-early || continue
	say "the file of $VERSION alone brings back the keys and the settings"
	open_stored network "$VERSION"
	exits 0 trac "from-$VERSION" restore --keys "$WORK/backup/keys.sealed" "${PASSPHRASE[@]}"
	diff -r "$WORK"/{alpha,"from-$VERSION"}/keys
	diff "$WORK"/{alpha,"from-$VERSION"}/tracd.conf
done
