#!/usr/bin/env bash
# An authority that is restored while its next key awaits the guardians completes the succession.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
sealed=(--passphrase-file "$WORK/passphrase")
echo 'correct horse battery staple' >"$WORK/passphrase"

make_authority
make_node workshop alpha
start alpha
trac authority guardian name 1 "$("$BIN/trac" guardian init "$NETWORK" "$WORK/guardian")" >/dev/null
wait_for 20 "alpha knows the guardian" field_is alpha members_size "$(field authority members_size)"
trac authority member succession -o "$WORK/succession" >/dev/null
"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian" >/dev/null
trac authority backup --keys "${sealed[@]}" "$WORK/backup" >/dev/null
stop alpha
stop authority
rm -r "$WORK"/authority{,.fence}
trac authority restore --keys "$WORK/backup" "${sealed[@]}" >/dev/null
start authority

say "the succession waits for the members, but not for the quarantine, which needs the new key"
refused 77 'It awaits: alpha' trac authority member succeed "$WORK/succession"
says 'trac member succeed' trac authority recover
start alpha
wait_for 60 "alpha confirms the list" json_matches '.unconfirmed == []' trac authority recover --json
refused 77 'in quarantine' trac authority member revoke alpha --reason misbehaved
exits 0 trac authority member succeed "$WORK/succession"
wait_for 60 "the quarantine ends" field_is authority quarantine false
wait_for 20 "alpha follows" field_is alpha members_size "$(field authority members_size)"
exits 0 trac authority invite beta --commune 31555
