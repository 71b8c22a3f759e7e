#!/usr/bin/env bash
# http_public may leave loopback. It then serves the public pages under any name, and nothing else.
# area: server
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --net

# These addresses exist only in the network namespace of this test.
SERVER=198.51.100.1 VISITOR=203.0.113.7 PROXY=10.88.0.2
ip link set lo up
for address in $SERVER $VISITOR $PROXY; do ip address add "$address/32" dev lo; done
conf=$WORK/authority/tracd.conf
# get FROM PATH CURL-ARGUMENT...: prints the status of each answer
get() {
	visit --interface "$1" -o "$WORK/page" -w '%{http_code}\n' "${@:3}" \
		"http://$SERVER:7481$2"
}

make_authority
stop authority
echo "http = \"$SERVER:7480\"" >>"$conf"
refused 78 'a local address' "$BIN/tracd" --home "$WORK/authority" -n

for address in 0.0.0.0 '*' $SERVER; do
	say "on $address"
	sed -i /^http/d "$conf"
	printf 'http = "127.0.0.1:7480"\nhttp_public = "%s:7481"\n' "$address" >>"$conf"
	start authority
	wait_for 20 "the dashboard" prints 200 get $VISITOR /
	says 200 get $VISITOR / -H 'Host: nas.local:8080'
	for path in /metrics /health /logs/authority/checkpoint; do
		says 404 get $VISITOR $path
	done
	[ "$address" = $SERVER ] || stop authority
done

say "only a proxy can state the address of a visitor who guesses labels"
says 429 get $VISITOR '/d/K7QX3M[100-310]' -H 'X-Forwarded-For: 192.0.2.7'
says 429 get $VISITOR /d/K7QX3M999 -H 'X-Forwarded-For: 198.51.100.7'
says 429 get $PROXY /d/K7QX3M999 -H "X-Forwarded-For: $VISITOR"
says 404 get $PROXY /d/K7QX3M999 -H 'X-Forwarded-For: 198.51.100.7'
check_all
