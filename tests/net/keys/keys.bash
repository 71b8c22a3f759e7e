# shellcheck shell=bash
# Steps for the tests that replace keys. Source it after lib.sh.

back_up() {
	exits 0 trac "$1" backup "$WORK/$1.backup"
	cp -a "$WORK/$1/keys" "$WORK/$1.keys"
}
# restore NAME: replaces the stopped node by its backup, as on a new machine
restore() {
	rm -rf "${WORK:?}/$1" "$WORK/$1.fence"
	exits 0 trac "$1" restore --from "$WORK/$1.backup" --keys "$WORK/$1.keys"
}
# steal NAME: stops that node, and moves its machine to the home "thief"
steal() {
	stop "$1"
	mv "$WORK/$1" "$WORK/thief"
	mv "$WORK/$1.fence" "$WORK/thief.fence"
}
has_new_keys() { [ ! -e "$WORK/$1/keys/sign.key.next" ]; }
# rotate NAME: replaces the keys of a connected member
rotate() {
	wait_for 20 "$1 requests new keys" trac "$1" member rotate -o "$WORK/$1.rotate"
	exits 0 trac authority member rotate --yes "$WORK/$1.rotate"
	wait_for 20 "$1 uses its new keys" has_new_keys "$1"
}
# publishes NAME SERIAL: a new event of that node must reach the authority
publishes() {
	receive "$1" "$2"
	wait_for 20 "$1 publishes $2" shows authority "$2"
}
