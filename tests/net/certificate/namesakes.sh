#!/usr/bin/env bash
# Gifts of several days or places under one private donor's name share a certificate only after a
# confirmation.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# give SERIAL NAME DAY COMMUNE
give() {
	exits 0 trac lac record received "$1" maker=HP donor_type=individual "donor=$2" \
		"date=2026-03-$3" "origin_commune=$4"
}
certify() { trac lac certificate --year 2026 -o "$WORK/gift.pdf" --json "$@"; }
in_terminal() {
	script -qec "'$BIN/trac' --home '$WORK/lac' certificate --year 2026 -o '$WORK/gift.pdf' \
		--donor 'Marie Martin'" /dev/null <<<"$1"
}

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
give 5CG1000AAA 'Marie Martin' 02 31555
give 5CG1000BBB 'Marie Martin' 02 31555
assert_json '.devices == 2' certify --donor 'Marie Martin'
rm "$WORK/gift.pdf"
give 5CG1000CCC 'Marie Martin' 09 31555
refused 65 same_person certify
give 5CG2000AAA 'Paul Petit' 02 31555
give 5CG2000BBB 'Paul Petit' 02 81004
refused 65 same_person certify --donor 'Marie Martin'
refused 65 same_person certify --donor 'Paul Petit'
refused 64 same_person certify --donor 'Paul Petit' --confirm yes
exits 65 in_terminal no
[ ! -e "$WORK/gift.pdf" ] || fail "a refusal has left a certificate"
exits 0 in_terminal yes
assert_json '.devices == 3' certify --donor 'Marie Martin' --confirm same_person

start_api lac
token=$(new_token lac erp documents)
post() { curl_answers "$1" POST /certificates --oauth2-bearer "$token" -d "{$2}"; }
post 422 '"donor": "Paul Petit", "year": 2026'
post 200 '"donor": "Paul Petit", "year": 2026, "confirm": "same_person"'
check_all
