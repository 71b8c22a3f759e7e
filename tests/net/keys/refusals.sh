#!/usr/bin/env bash
# A refused command that would change keys or members leaves the keys, the settings, the logs and
# the alerts of its node as they were.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash

cd "$WORK"
# state NAME: prints what a refusal must not change
state() {
	[ -d "$1" ] || return 0
	find "$1" -type f \( -path '*/keys/*' -o -name '*.conf' -o -name '*.vkey' \
		-o -path '*/invit*' -o -path '*/petitions/*' \) -exec sha256sum {} + | sort
	trac "$1" status --json 2>/dev/null |
		grep -E '"(members_size|own_size|published_size|epoch)"|new keys in keys/' || true
}
# unchanged NAME WORD...: trac must refuse the command at that node, and change nothing
unchanged() {
	local status=0
	[ "$1" = "${known:-}" ] || before=$(state "$1")
	known=$1
	trac "$@" </dev/null >"${OUT:-out}" 2>err || status=$?
	((status >= 1 && status < 100)) || fail "$*: exit status $status: $(cat err)"
	[ "$(state "$1")" = "$before" ] || fail "$*: $(cat err; diff <(echo "$before") <(state "$1"))"
}
step() { say "$1"; known=; }

make_authority
make_node workshop alpha --commune 31555
make_node workshop beta --commune 31555
start alpha
publishes alpha SERIAL0001
trac stranger init workshop --authority "$VKEY" --name alpha --peer "$JOIN" >/dev/null
trac stranger member request -o taken.request >/dev/null
echo 'not a request' >garbage

step "tracd is stopped, or the node is no member"
unchanged beta member rotate
unchanged beta recover --new-epoch --reason lost --yes
unchanged beta join --peer alpha --address 127.0.0.1:1
start stranger
unchanged stranger member rotate
stop stranger

step "at a workshop"
unchanged alpha member rotate -o missing/rotation
OUT=/dev/full unchanged alpha member rotate
OUT=/dev/full unchanged alpha member rotate --json
unchanged alpha member rotate --stolen
unchanged alpha member succession
unchanged alpha member admit taken.request
unchanged alpha member petition taken.request -o petition
unchanged alpha member revoke beta --reason misbehaved
unchanged alpha invite gamma
unchanged alpha recover --new-epoch --reason fork --yes
unchanged alpha recover --consent
unchanged alpha recover --from "${JOIN%@*}"
unchanged alpha join "$JOIN"
unchanged alpha join nonsense@127.0.0.1:1
unchanged alpha join --peer beta
unchanged alpha join --peer beta --address "${JOIN#*@}"
unchanged alpha join --remove beta
unchanged alpha init workshop --authority "$VKEY" --name other
unchanged alpha init standalone --name other --commune 31555
publishes alpha SERIAL0002

step "an invitation that is revoked"
invitation=$(trac authority invite gamma --commune 31555)
trac authority invite --revoke gamma >/dev/null
trac gamma init standalone --name gamma --commune 31555 >/dev/null
start gamma
unchanged gamma join --yes "$invitation"
unchanged gamma member rotate
stop gamma
unchanged alpha join --yes "$invitation"

step "at the authority"
guardian=$("$BIN/trac" guardian init "$NETWORK" guardian.key)
unchanged authority guardian init "$NETWORK" authority/keys/sign.key
for command in admit rotate epoch succeed; do unchanged authority member $command garbage; done
unchanged authority member admit taken.request
unchanged authority member admit --withdraw nobody
unchanged authority member rotate
unchanged authority member succession
unchanged authority member move nobody 127.0.0.1:1 --yes
unchanged authority member delegate alpha 76
unchanged authority member revoke authority --reason misbehaved
unchanged authority invite alpha
unchanged authority invite --revoke nobody
unchanged authority guardian name 2 "$guardian"
unchanged authority guardian name 2 "$guardian" "$guardian"
trac authority guardian name 1 "$guardian" >/dev/null

step "a succession that is not written, not signed, or for a key that is gone"
unchanged authority member succession -o missing/succession
OUT=/dev/full unchanged authority member succession
trac authority member succession -o succession >/dev/null
known=
unchanged authority member succession -o missing/succession
unchanged authority member succeed succession
"$BIN/trac" guardian sign --yes succession --key guardian.key >/dev/null
rm authority/keys/*.next
trac authority member succession -o other >/dev/null
known=
unchanged authority member succeed succession
rm authority/keys/*.next
trac authority reload >/dev/null
known=
unchanged authority member succeed succession

step "in quarantine"
back_up alpha
back_up authority
unchanged alpha restore --from authority.backup --keys authority.keys
stop alpha
stop authority
restore authority
start authority
known=
unchanged authority member succession -o succession
unchanged authority member revoke alpha --reason misbehaved
stop authority
restore alpha
start alpha
unchanged alpha member rotate -o rotation
unchanged alpha recover --new-epoch --reason lost --yes -o missing/epoch
unchanged alpha sync --sign --yes .
start authority
wait_for 20 "the authority has a report" field_is authority nodes 1
trac authority recover --consent --yes >/dev/null
wait_for 20 "the authority's quarantine ends" field_is authority quarantine false
wait_for 20 "that of alpha ends too" field_is alpha quarantine false
publishes alpha SERIAL0003

step "a request for new keys that is older than the member's epoch"
trac alpha member rotate -o rotation &>/dev/null
stop alpha
rm -r alpha.fence
start alpha
trac alpha recover --new-epoch --reason lost --yes -o epoch >/dev/null
trac authority member epoch epoch >/dev/null
stop alpha
unchanged authority member epoch epoch
unchanged authority member revoke beta --reason retired
unchanged authority member rotate --yes rotation
grep -q 'ask for a new one' err || fail "$(cat err)"
start alpha
wait_for 20 "the new epoch" field_is alpha epoch 2
rotate alpha
publishes alpha SERIAL0004

step "a revoked member"
trac authority member revoke alpha --reason misbehaved >/dev/null
joined alpha
unchanged alpha member rotate
unchanged authority member revoke alpha --reason misbehaved
check_all
