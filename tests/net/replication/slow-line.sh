#!/usr/bin/env bash
# Nodes link and synchronise over a connection with a round trip of 5 s, as by
# satellite. If packets over 1,400 bytes are lost on the way, both sides are told.
# area: replication
# cost: waiting
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

# join NAME PORT DELAY [PACKET_MAX]: starts a workshop that reaches the authority over
# such a connection
join() {
	/usr/bin/python3 tests/lib/line.py "$2" "${DIRECT##*:}" "${@:3}" &
	PIDS+=($!)
	JOIN=${DIRECT%:*}:$2
	make_node workshop "$1"
	start "$1"
}
told() { trac "$1" status | tr -s ' \n' ' ' | grep -q "packets over 1,400 bytes seem to be lost"; }

# the member log tells the address of the narrow line, so that nobody finds a better way
next_port
narrow=$PORT
next_port
trac authority init authority --network "$NETWORK" --name authority --title Authority \
	--listen "127.0.0.1:$PORT" --address "127.0.0.1:$narrow" >/dev/null
VKEY=$(cat "$WORK/authority/authority.vkey")
start authority
JOIN="$(field authority link_key)@127.0.0.1:$PORT"
DIRECT=$JOIN
for i in $(seq 1 40); do
	echo "{\"kind\":\"stocked\",\"serial\":\"AB$((10000000 + i))\",\"maker\":\"HP\",\
\"place\":\"shop\",\"date\":\"2025-03-05\",\"commune\":\"31555\"}"
done | trac authority record --quiet -

join narrow "$narrow" 0 1400
next_port
join far "$PORT" 2.5
trac far record --quiet --kind stocked serial=SERIAL0001 maker=HP place=shop date=2025-03-05 \
	commune=31555
wait_for 120 "the far node has all" field_is far entries 41
wait_for 120 "the authority has what the far node recorded" field_is authority entries 41
wait_for 150 "the workshop says that large packets vanish" told narrow
wait_for 20 "the authority hears why its link ends" \
	grep -q "narrow closed the connection: connection to authority: packets over 1,400" "$WORK/authority/tracd.log"
check_all
