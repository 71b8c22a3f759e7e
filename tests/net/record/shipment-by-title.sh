#!/usr/bin/env bash
# A shipment addressed to a member's title reaches that member's trac limbo.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received

send() { trac alpha record transfer_sent serial="$1" maker=HP recipient="$2" nature=ownership; }
is_sent_to() {
	json_matches "any(.limbo[]; .device.value == \"$1\" and .to == \"$2\")" trac beta limbo --json
}

make_authority
make_node workshop beta --commune 46042 --title 'Atelier de Cahors'
make_node workshop albi-1 --commune 81004 --title "Atelier d'Albi"
make_node workshop albi-2 --commune 81004 --title "Atelier d'Albi"
make_node workshop impostor --commune 81004 --title beta
make_node workshop alpha --commune 31555
start beta
start alpha

send 5CG7SENT01 'Atelier de Cahors'
send 5CG7SENT02 'ATELIER DE CAHORS'
send 5CG7SENT03 beta
for i in 1 2 3; do wait_for 30 "beta expects shipment $i" is_sent_to "5CG7SENT0$i" beta; done

say "a title of two members is refused, until one of them is revoked"
refused 65 'albi-1 and albi-2' send 5CG7SENT04 "Atelier d'Albi"
trac authority member revoke albi-1 --reason retired --from 0 >/dev/null
joined alpha
send 5CG7SENT04 "Atelier d'Albi"
wait_for 30 "the shipment goes to albi-2" is_sent_to 5CG7SENT04 albi-2
check_all
