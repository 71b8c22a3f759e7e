#!/usr/bin/env bash
# After a large import, commands, the API and the application wait for the derived data.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

exits 0 trac alpha init standalone --name Alpha --commune 31555
start alpha
token=$(new_token alpha erp read)
start_api alpha
enter_web alpha
total=0
# flood: records more events than tracd processes for one request
flood() {
	seq $((total + 1)) $((total + 60000)) | awk '{
		printf "{\"kind\":\"received\",\"serial\":\"5CG%07d\",\"maker\":\"HP\",", $1
		print "\"donor_type\":\"company\",\"device_type\":\"laptop\"}" }' >"$WORK/events"
	exits 0 trac alpha record --quiet - <"$WORK/events"
	total=$((total + 60000))
}

flood
says '60,000 devices are here' trac alpha stock
flood
curl_answers 200 GET '/devices?limit=1' -H "Authorization: Bearer $token"
flood
[ "$(curl -s -b "$WORK/jar" -o "$WORK/page" -w '%{http_code}' "$site/devices")" = 200 ] ||
	fail "the application did not wait: $(sed 's/<[^>]*>//g' "$WORK/page" | xargs)"
grep -q '180,000' "$WORK/page" || fail "the page lacks devices"

say "a recomputation ends"
says 'no difference' trac alpha indicators --recompute
