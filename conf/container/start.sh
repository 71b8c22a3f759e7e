#!/bin/bash
# Starts the node of a container. The first start joins a network with $TRAC_INVITATION.
# usage: tracd-container [--health]
set -euo pipefail
conf=$TRAC_HOME/tracd.conf

# Prints the answer of /health, and fails unless its status is 200.
check_health() {
	local address status
	address=$(sed -n 's/^ *http_metrics *= *"\(.*\)".*/\1/p' "$conf" | tail -n 1 | tr -d '[]')
	address=${address#tcp://}
	address=${address/#\*/localhost}
	exec 3<>"/dev/tcp/${address%:*}/${address##*:}"
	printf 'GET /health HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3
	read -r _ status _ <&3
	tail -n 1 <&3
	[ "$status" = 200 ]
}

join_network() {
	if [ -z "${TRAC_INVITATION:-}" ]; then
		echo "There is no node in $TRAC_HOME. Mount the volume that holds it on /data, or set" \
			"TRAC_INVITATION to an invitation from the network's operator." >&2
		exit 78
	fi
	trac join --yes --quiet ${TRAC_ADDRESS:+--address "$TRAC_ADDRESS"} - <<<"$TRAC_INVITATION"
	# A published port does not lead to the container's loopback interface.
	[ -z "${TRAC_ADDRESS:-}" ] || trac config set --quiet listen "*:${TRAC_ADDRESS##*:}"
}

# add_setting NAME VALUE: leaves a setting that the administrator has written unchanged
add_setting() { grep -q "^ *$1 *=" "$conf" || printf '%s = "%s"\n' "$1" "$2" >>"$conf"; }

if [ "${1:-}" = --health ]; then
	check_health
	exit
fi
[ $# -eq 0 ] || echo "tracd-container: warning: these arguments have no effect: $*" >&2
[[ -e $conf && ! -e $TRAC_HOME/join-unfinished ]] || join_network
unset TRAC_INVITATION
add_setting http_metrics 127.0.0.1:7482
if grep -Eq '^ *role *= *.?(hub|authority)' "$conf"; then add_setting http_public 0.0.0.0:7481; fi
exec tracd-run
