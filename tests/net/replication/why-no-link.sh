#!/usr/bin/env bash
# A node without a link says why and what to do to who asks. That a hub is gone for a week is told
# by status, doctor, metrics and an alert alike, until it is back.
# area: replication
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

status_has() { trac "$1" status --json | grep -F -- "$2" >/dev/null; }
silent() { ! status_has "$@"; }
url() { printf 'http://127.0.0.1:%s' "$(field "$1" http_port)"; }
code() { curl -s -o /dev/null -w '%{http_code}' "$(url "$1")/$2"; }
code_is() { [ "$(code "$1" "$2")" = "$3" ]; }
admit() {
	trac "$1" member request -o "$WORK/request" >/dev/null
	trac authority member admit "$WORK/request" >/dev/null
}

make_authority
next_port
make_node hub metz --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start metz
METZ=$(field metz link_key)@127.0.0.1:$PORT
stop metz

say "the only hub of a workshop is off, and another node has nobody to link with"
trac alpha init workshop --authority "$VKEY" --name alpha --peer "$METZ" --http 127.0.0.1:0 >/dev/null
admit alpha
start alpha
trac lone init workshop --authority "$VKEY" --name lone >/dev/null
start lone
wait_for 20 "alpha says why" status_has alpha '"why": "nothing listens at that address. Check the port'
trac alpha record --quiet --kind stocked serial=SERIAL0001 maker=HP place=shop date=2025-03-05 \
	commune=31555
wait_for 20 "what waits is counted" field_is alpha unpublished 1
trac alpha peers | grep -q 'nothing listens at that address' || fail "trac peers does not say why"

say "a node that is not admitted, then is, then is revoked"
trac beta init workshop --authority "$VKEY" --name beta --peer "$JOIN" --http 127.0.0.1:0 >/dev/null
start beta
wait_for 20 "beta knows what it waits for" \
	status_has beta "waits for the authority to admit this node. Unless this node joined with an invitation"
wait_for 20 "beta has HTTP" code_is beta ready 503
curl -s "$(url beta)/ready" | grep -q 'send the authority the output' || fail "/ready does not say why"
admit beta
wait_for 60 "beta is admitted" field_is beta admitted true
wait_for 20 "/ready status_has so" code_is beta ready 200
silent beta "waits for the authority" || fail "the alert stays"
trac authority member revoke beta --reason misbehaved >/dev/null
wait_for 20 "beta knows that it is revoked" field_is beta revoked true
field_is beta admitted false || fail "a revoked node says that it is admitted"
trac beta status | grep -q '^! the authority has revoked this node' ||
	fail "trac status of a revoked node: $(trac beta status)"

say "the first node of a network is ready before there is another"
trac root init authority --network root.example --name root --listen 127.0.0.1:0 \
	--http 127.0.0.1:0 >/dev/null
start root
wait_for 20 "it is ready" code_is root ready 200

say "who knows nobody is told so, and the node itself is well"
wait_for 20 "lone's operator is told" status_has lone "tracd.conf lists no other node"
code_is alpha health 200 || fail "/health: $(curl -s "$(url alpha)/health")"
code_is alpha ready 503 || fail "/ready: $(curl -s "$(url alpha)/ready")"
start metz
wait_for 60 "alpha is linked" field_is alpha links 2
wait_for 60 "nothing waits" field_is alpha unpublished 0
saved alpha

if late_clock; then
	say "the hub is off: nobody is woken, and after a week everybody is told"
	gone="these hubs were not reached for a week or longer: metz"
	everywhere() {
		status_has alpha "$gone" && grep -q "^! $gone" <(trac alpha status) &&
			grep -q "^!!  links  *$gone" <(trac alpha doctor) &&
			prints '^tracd_alerts 1$' curl -s "$(url alpha)/metrics"
	}
	stop metz
	stop authority
	wait_for 20 "the link is down" field_is alpha links 0
	grep -q '^!' <(trac alpha status) && fail "called for a short absence: $(trac alpha status)"
	trac alpha doctor >"$WORK/out" || fail "called for a short absence: $(cat "$WORK/out")"
	prints '^tracd_alerts 0$' curl -s "$(url alpha)/metrics" || fail "the metrics disagree"
	stop alpha
	saved alpha
	LATE_S=$((8 * 86400)) LATE_X=60 LD_PRELOAD=$LATE start alpha
	sed -i "s/^[^ ]*/$(date -u -d '8 days' +%FT%TZ)/" "$WORK/alpha"/last-{backup,copy}
	wait_for 60 "all say so" everywhere
	stop alpha
	start authority
	start metz
	start alpha
	wait_for 60 "alpha is linked" field_is alpha links 2
	silent alpha "$gone" || fail "the alert stays"
fi
check_all
