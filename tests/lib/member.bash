# shellcheck shell=bash
# For tests with a dishonest member, which tests/lib/member.py plays. Source it after lib.sh.

# as_member SCRIPT ARGUMENT...: runs a Python script that imports member.py
as_member() {
	BIN=$BIN WORK=$WORK NETWORK=$NETWORK /usr/bin/python3 -B "$@" ||
		fail "$*"
}
# admit_hub NAME: admits a hub that never runs, so that a script can use its keys
admit_hub() {
	next_port
	make_node hub "$1" --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
}
