#!/usr/bin/env bash
# Tokens, scopes and TLS, with curl. The test runs in a network namespace of its own.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
enter_namespaces --net
. tests/net/api_lib.sh

ip link set lo up
ip address add 192.0.2.1/32 dev lo
open_programs
install -Dm644 -t "$WORK/share/tracd/export" conf/data/export/usual-weights.csv
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
home=$WORK/shop
set_api() { printf '%s = "%s"\n' "$@" >>"$home/tracd.conf"; }

say "tokens"
refused 78 "has no address" trac shop api
refused 64 "--scope is missing" trac shop token add erp
refused 64 "invalid scope" trac shop token add erp --scope read,admin
refused 64 "invalid token name" trac shop token add "Zoe Quelennec" --scope read
read=$(new_token shop reader read)
write=$(trac shop token add writer --scope write --quiet)
upload=$(new_token shop bench upload)
all=$(new_token shop all read,write,upload)
refused 65 "already exists" trac shop token add reader --scope write
refused 1 "no token is named" trac shop token revoke nobody
assert_json '[.tokens[] | .name] == ["all", "bench", "reader", "writer"]
	and .tokens[0].scopes == ["read", "write", "upload"] and .tokens[0].last_used == null' \
	trac shop token list --json
if grep -rqF "${read#trac_}" "$home"; then fail "a token is stored in clear"; fi

say "the service runs as a user who cannot read the keys"
chgrp -R 4242 "$home"
chmod 750 "$home"
chmod 770 "$home/bench"
chmod g+r "$home/tracd.conf" "$home/authority.vkey"
API_RUNNER=(setpriv --reuid 4243 --regid 4242 --clear-groups)
exits 1 "${API_RUNNER[@]}" cat "$home/keys/sign.key"
set_api api 192.0.2.1:8440
start_api shop --quiet
[ "$API" = https://192.0.2.1:8440/api/v1 ] || fail "the URL is $API"
tls=(--cacert "$home/bench/api-certificate.pem")
refused 71 "cannot listen" trac shop api

say "a backup does not contain the unencrypted TLS key"
[ -s "$home/bench/api-key.pem" ] || fail "the API has no key"
touch "$home/notes.txt"
exits 0 trac shop backup "$WORK/saved"
exits 0 trac copy restore --from "$WORK/saved" --keys "$home/keys"
says notes.txt find "$WORK/copy"
if grep api-key "$WORK/out"; then fail "the backup contains the key"; fi
rm -r "$WORK/copy"

say "scopes"
curl_answers 200 GET /openapi.json "${tls[@]}"
curl_answers 401 GET /devices "${tls[@]}"
curl_answers 401 GET /devices "${tls[@]}" --oauth2-bearer "${read}0"
curl_answers 200 GET /devices "${tls[@]}" --oauth2-bearer "$read"
curl_answers 200 GET /devices "${tls[@]}" --anyauth --user "anybody:$read"
curl_answers 403 GET /devices "${tls[@]}" --oauth2-bearer "$write"
curl_answers 403 GET /devices "${tls[@]}" --oauth2-bearer "$upload"
curl_answers 403 GET "/devices?token=$read" "${tls[@]}"
curl_answers 403 GET "/devices?token=$upload" "${tls[@]}"
event='{"kind": "stocked", "serial": "5CG7300001", "maker": "HP", "place": "shop",
	"commune": "31555", "confirm": "not_arrived"}'
curl_answers 403 POST /events "${tls[@]}" --oauth2-bearer "$read" --json "$event"
curl_answers 403 POST /events "${tls[@]}" --oauth2-bearer "$upload" --json "$event"
curl_answers 200 POST /events "${tls[@]}" --oauth2-bearer "$write" --json "$event"
curl_answers 200 GET /devices/5CG7300001 "${tls[@]}" --oauth2-bearer "$read"
say "tracd signs the certificate"
documents=$(new_token shop printer documents,names)
trac shop record received serial=5CG7300002 maker=HP origin=external donor_type=company \
	commune=31555 "donor=Cabinet Abgrall" lot=2026-12 >/dev/null
has_certificate() {
	curl -sSf "${tls[@]}" --oauth2-bearer "$documents" --json '{"lot": "2026-12"}' \
		-o "$WORK/certificate.pdf" "$API/certificates"
}
wait_for 30 "the API returns a certificate" has_certificate
exits 0 trac shop verify "$WORK/certificate.pdf"
curl_answers 200 POST /names/erase "${tls[@]}" --oauth2-bearer "$documents" \
	--json '{"name": "Cabinet Abgrall"}'

say "revocation"
trac shop token revoke writer >/dev/null
curl_answers 401 POST /events "${tls[@]}" --oauth2-bearer "$write" --json "$event"

say "the lines that trac token add prints work as they are"
trac shop token add pasted --scope read,write | sed -n '/^  curl/,/[^\\]$/p' >"$WORK/pasted"
(cd "$WORK" && echo "$event" >events.json && bash -e pasted >out 2>err)
json_matches '.devices or .recorded == 1' cat "$WORK/out" || fail "$(cat "$WORK"/{out,err})"

say "without TLS, only this machine may read and write"
API=${API/https/http}
curl_answers 403 GET /devices --oauth2-bearer "$read"
curl_answers 403 POST /events --oauth2-bearer "$all" --json "$event"
curl_answers 403 GET /devices --oauth2-bearer "$read" -H 'X-Forwarded-Proto: https'
curl_answers 200 GET /devices --oauth2-bearer "$read" --interface 127.0.0.1
curl_answers 403 GET /devices --oauth2-bearer "$read" --interface 127.0.0.1 \
	-H 'X-Forwarded-Proto: http'

say "the certificate survives a restart, and api_plain_upload opens nothing else"
fingerprint=$(jq -r .fingerprint "$WORK/shop.api")
says "$fingerprint" openssl x509 -in "${tls[1]}" -noout -fingerprint -sha256
stop_api
set_api api_plain_upload yes
start_api shop --listen '*:8441'
says "$fingerprint" cat "$WORK/shop.api"
API=http://192.0.2.1:8441/api/v1
curl_answers 403 GET /devices --oauth2-bearer "$all"
stop_api

say "a given certificate"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=erp \
	-addext subjectAltName=IP:192.0.2.1 -keyout "$WORK/key.pem" -out "$WORK/chain.pem" 2>/dev/null
set_api api_certificate "$WORK/chain.pem"
refused 78 "does not contain the unencrypted key" trac shop api
set_api api_key "$WORK/key.pem"
refused 78 "cannot read $WORK/key.pem" "${API_RUNNER[@]}" "$BIN/trac" --home "$home" api
chown 4243 "$WORK/key.pem"
start_api shop --quiet
curl_answers 200 GET /devices --cacert "$WORK/chain.pem" --oauth2-bearer "$read"

validate_responses
check_api_log
check_all
