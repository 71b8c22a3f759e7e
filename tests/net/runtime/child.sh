#!/usr/bin/env bash
# A child process of tracd cannot run on this machine: the operator is told why,
# and the alert ends when it works.
# area: runtime
# cost: waiting
. "$(dirname "$0")/../begin.bash"

# tracd starts the programs in its own folder
mkdir "$WORK/bin"
cp "$BIN"/* "$WORK/bin/"
BIN=$WORK/bin
mv "$BIN/tracd-net" "$BIN/good"
# broken WORDS [END]: replaces tracd-net by a script that prints the words and exits
broken() {
	printf '#!/bin/sh\necho "%s" >&2\n%s\n' "$1" "${2:-exit 127}" >"$BIN/tracd-net"
	chmod +x "$BIN/tracd-net"
}
alert_is() { trac authority status --json | grep -F "$1" >/dev/null; }

broken "tracd-net: libzmq.so.5: cannot open shared object file"
make_authority
wait_for 10 "the operator is told why" alert_is "libzmq.so.5: cannot open shared object file"
alert_is "tracd-net keeps exiting" || fail "the alert does not name the process"

broken "Assertion failed: check (src/ctx.cpp:1)"
wait_for 30 "another reason replaces it" alert_is "Assertion failed"
alert_is "libzmq.so.5" && fail "the first reason is still told"

broken "<3>tracd-net: alert: sandbox: execve is a forbidden system call" 'kill -s SYS $$'
wait_for 30 "a call that only an intruder makes is named" \
	alert_is "\"tracd-net: sandbox: execve is a forbidden"

mv "$BIN/good" "$BIN/tracd-net"
listens() { [ -n "$(field authority listen)" ]; }
wait_for 60 "tracd-net works" listens
calm() { ! alert_is "tracd-net keeps exiting"; }
wait_for 180 "the alert ends with its cause" calm
alert_is "execve" || fail "nobody has read yet that tracd-net may have been broken into"
trac authority reload >/dev/null
alert_is "execve" && fail "what is over is told for ever"
check_all
