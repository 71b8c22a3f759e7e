#!/usr/bin/env bash
# Request files and join lines are accepted as e-mail delivers them, and keys can be compared.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

# admit ANSWER FILE: runs trac member admit in a terminal
admit() {
	script -qec "'$BIN/trac' --home '$WORK/authority' member admit '$2'" /dev/null <<<"$1"
}

make_authority
says "$VKEY" trac authority join --authority
key=$(trac alpha init workshop --authority "$VKEY" --name alpha --json | jq -r .sign_vkey)
says "$key" trac alpha member request -o "$WORK/request"
exits 0 trac alpha member request
cmp "$WORK/out" "$WORK/request" || fail "standard output is not the request alone"
grep -qF "$key" "$WORK/err" || fail "the key is not printed"

say "a request with a byte order mark, CRLF and a blank line is shown, then admitted"
{ printf '\xef\xbb\xbf' && sed 's/$/\r/' "$WORK/request" && printf '\r\n'; } >"$WORK/mailed"
exits 64 admit no "$WORK/mailed"
grep -qF "$key" "$WORK/out" || fail "the key is not shown: $(cat "$WORK/out")"
assert_json '.members | length == 1' trac authority members --json
says "admitted: alpha" admit yes "$WORK/mailed"

say "join lines with blanks"
exits 0 trac alpha join " $JOIN "$'\t'
exits 0 trac beta init workshop --authority "$VKEY" --name beta --peer "$JOIN "
start alpha
joined alpha
says "$VKEY" trac alpha members --detail

say "a request for new keys with CRLF"
trac alpha member rotate -o "$WORK/rotation" >/dev/null
sed -i 's/$/\r/' "$WORK/rotation"
exits 0 trac authority member rotate --yes "$WORK/rotation"
check_all
