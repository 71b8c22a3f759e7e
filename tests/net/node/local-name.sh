#!/usr/bin/env bash
# A peer is found by its .local name, and an unknown .local name is explained.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
# Multicast stays in a network namespace of this test.
enter_namespaces --map-root-user --net
ip link set lo up multicast on

# answers as Avahi does for a one-shot query: by unicast, with the question repeated
/usr/bin/python3 - "$WORK/listening" <<'END' &
import socket, struct, sys
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.bind(("", 5353))
s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
             socket.inet_aton("224.0.0.251") + socket.inet_aton("127.0.0.1"))
open(sys.argv[1], "w").close()
while True:
    query, sender = s.recvfrom(512)
    if query[12:] == b"\x07serveur\x05local\0\0\1\0\1":
        s.sendto(b"not a response", sender)
        s.sendto(query[:2] + struct.pack(">5H", 0x8400, 1, 1, 0, 0) + query[12:] +
                 struct.pack(">HHHIH4B", 0xc00c, 1, 1, 10, 4, 127, 0, 0, 1), sender)
END
PIDS+=($!)
wait_for 10 "the responder listens" test -e "$WORK/listening"

make_authority
JOIN=${JOIN/127.0.0.1/serveur.local} make_node workshop alpha
start alpha
assert_json '.peers | any(.address | contains("serveur.local"))' trac alpha peers --json

JOIN=${JOIN/127.0.0.1/absent.local} make_node workshop beta
unset 'IS_NEW[beta]'
start beta
wait_for 30 "the name is explained" prints "answers to this .local name" trac beta peers --json
check_all
