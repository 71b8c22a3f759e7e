#!/bin/sh
# Sends the logs of nwipe to a tracd node after a wipe. Needs only BusyBox.
# usage: shredos.sh http://HOST:PORT/api/v1 TOKEN
[ $# = 2 ] || { echo "usage: $0 URL TOKEN" >&2; exit 64; }

send() {
	wget -q -O /dev/null --header "Authorization: Bearer $token" --post-file "$1" \
		"$url/reports?name=${1##*/}"
}

url=$1 token=$2 status=0
# ShredOS works in /, and moves a log to one of these directories once it has copied it.
for log in nwipe_log*.txt exported/nwipe_log*.txt sent/nwipe_log*.txt; do
	[ -s "$log" ] || continue
	if send "$log" || { sleep 2 && send "$log"; }; then
		echo "tracd has stored $log"
	else
		echo "tracd has NOT stored $log: import it from the USB drive" >&2
		status=1
	fi
done
exit $status
