#!/usr/bin/env bash
# The processes that strangers can reach run in sandboxes of their own, and have neither the signing
# key nor a file of the node.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"
is_unsanitized "a sandbox" || exit 0

# child_of PID NAME
child_of() { pgrep -P "$1" -x "$2"; }
filters_of() { sed -n 's/^Seccomp_filters:\s*//p' "/proc/$1/status"; }
has_more_filters() { [ "$(filters_of "$1")" -gt "$(filters_of "$2")" ]; }
has_file_open() { [ "$(find "/proc/$1/fd" -lname "$WORK/lille/*" ! -lname '*/tracd.log')" ]; }
# has_key PID FILE: true if that key is in the process's writable memory
has_key() {
	/usr/bin/python3 - "$1" "$(<"$WORK/lille/keys/$2")" <<-'END'
		import sys
		memory = open(f'/proc/{sys.argv[1]}/mem', 'rb', 0)
		for line in open(f'/proc/{sys.argv[1]}/maps'):
		    start, end = (int(address, 16) for address in line.split()[0].split('-'))
		    if line.split()[1] == 'rw-p':
		        memory.seek(start)
		        if bytes.fromhex(sys.argv[2]) in memory.read(end - start):
		            sys.exit(0)
		sys.exit(1)
	END
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --http 127.0.0.1:0
start lille
daemon=$(pid_of lille)
spawner=$(child_of "$daemon" tracd-spawner)
wait_for 20 "tracd-http runs" child_of "$spawner" tracd-http
net=$(child_of "$spawner" tracd-net) http=$(child_of "$spawner" tracd-http)

[ "$(filters_of $$)" ] || { say "not possible: this kernel does not count seccomp filters"; exit 0; }
has_more_filters "$daemon" $$ || fail "tracd has no sandbox"
has_more_filters "$spawner" $$ || fail "the spawner has no sandbox"
wait_for 20 "tracd-net enters its sandbox" has_more_filters "$net" "$spawner"
wait_for 20 "tracd-http enters its sandbox" has_more_filters "$http" "$spawner"
grep -q '^Max data size *[0-9]' "/proc/$net/limits" || fail "tracd-net has no memory limit"

has_file_open "$daemon" 2>/dev/null ||
	{ say "not possible: only root can inspect the processes"; exit 0; }
has_key "$net" link.key || fail "the search does not find the connection key in tracd-net"
for pid in "$spawner" "$net" "$http"; do
	name=$(<"/proc/$pid/comm")
	! has_file_open "$pid" || fail "$name has a file of the node open"
	! has_key "$pid" sign.key || fail "$name has the signing key"
done
check_all
