#!/usr/bin/env bash
# A backup from before trac join does not count, and a node restored from it can rejoin.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/backup/workshop.bash

# The notes of a backup on another disk.
as_on_drive() { echo "$(date -u +%FT%TZ) /media/stick" >"$WORK/alpha/last-copy"; }
stale_checks() {
	trac alpha reload >/dev/null
	trac alpha doctor --json 2>/dev/null | jq -r '[.checks[] | select(.says | test("before this workshop joined"))
		| .check] | join(" ")' || true
}

make_authority
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
receive alpha 5CG1BEFORE
trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"
as_on_drive

say "after joining, that backup raises alerts"
says 'backup DIR' trac alpha join --yes "$(trac authority invite lac)"
joined alpha
[ "$(stale_checks)" = 'backup copy' ] || fail "$(trac alpha doctor)"
receive alpha 5CG2MEMBER
wait_for 30 "the authority has the event" shows authority 5CG2MEMBER

say "the node that is restored from it is standalone, and says how to rejoin"
stop alpha
rm -r "$WORK"/alpha{,.fence}
says '--rejoin' trac alpha restore --from "$WORK/usb" "${PASSPHRASE[@]}"
start alpha
receive alpha 5CG3RESTORED
refused 65 '--rejoin' trac authority invite lac
refused 77 'trac invite lac --rejoin' trac alpha join --yes "$(trac authority invite other)"
refused 65 'only a current workshop' trac authority invite nobody --rejoin
invitation=$(trac authority invite lac --rejoin)
refused 77 "lacks that member's keys" trac keyless join --yes "$invitation"
exits 77 trac thief join --yes --commune 31555 "$invitation"

say "in a terminal, trac join offers a new backup"
mount -t tmpfs none /mnt
/usr/bin/python3 - "$BIN/trac" "$WORK" "$invitation" <<'END' || fail "the dialogue"
import os, pty, sys
trac, work, invitation = sys.argv[1:]
pid, terminal = pty.fork()
if pid == 0:
    os.execv(trac, [trac, '--home', work + '/alpha', 'join', invitation])
for prompt, answer in [('yes or no: ', 'yes'), ('later): ', '/mnt'), ('encrypted', None)]:
    seen = ''
    while not (seen.endswith(prompt) if answer else prompt in seen):
        seen += os.read(terminal, 4096).decode()
    print(seen)
    os.write(terminal, (answer or '').encode() + b'\n')
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
END
says 'is a backup of lac' trac alpha restore --check /mnt
[ -z "$(stale_checks)" ] || fail "$(trac alpha doctor)"

say "both histories are whole on both nodes, without a fork"
for node in alpha authority; do
	for serial in 5CG1BEFORE 5CG2MEMBER 5CG3RESTORED; do
		wait_for 60 "$node has $serial" shows $node $serial
		assert_json '[.devices[].events[]] | length == 1' trac $node show $serial --json
	done
done
wait_for 30 "the quarantine has ended" field_is alpha quarantine false
wait_for 30 "the logs agree" json_matches '.own_size == 3 and .unpublished == 0' trac alpha status --json
assert_json '.forks == []' trac authority status --json
check_all
