#!/usr/bin/env bash
# A program of the administrator gets each alert once, and its end.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"

cat >"$WORK/program" <<END
#!/bin/sh
printf '%s|%s\\n' "\$1" "\$2" >>"$WORK/told"
END
chmod +x "$WORK/program"
: >"$WORK/told"
tells() { # WHAT WORDS TIMES
	[ "$(grep -c "^$1|.*$2" "$WORK/told")" = "$3" ] ||
		fail "not $3 times $1 $2: $(cat "$WORK/told")"
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
echo "alert_program = \"$WORK/program\"" >>"$WORK/lille/tracd.conf"

say "a port that is taken is told once"
exec 3< <(exec /usr/bin/python3 -c "import socket, time
s = socket.socket()
s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
s.bind(('127.0.0.1', $PORT))
s.listen()
print('taken', flush=True)
time.sleep(300)")
taken=$!
PIDS+=("$taken")
read -r -u 3 _
start lille
has_alert() { grep -q 'cannot listen' <(trac lille status --json); }
wait_for 20 "it has the alert" has_alert
LANGUAGE=fr trac lille status 2>&1 | tr -s ' \n' ' ' | grep -q "impossible d'écouter" ||
	fail "it has no French"
for _ in 1 2 3; do trac lille status --tell; done
tells alert 'cannot listen' 1
tells end . 0

say "so is its end"
kill "$taken"
gone() { ! has_alert; }
wait_for 30 "it is over" gone
for _ in 1 2; do trac lille status --tell; done
tells end 'cannot listen' 1

say "a tracd that does not answer is an alert, too"
stop lille
trac lille status --tell
tells alert 'tracd is not running' 0            # it may be starting again
trac lille status --tell
tells alert 'tracd is not running' 1

say "a tracd that stops during the request is reported in the same way, and does not fail the unit"
exec 3< <(exec /usr/bin/python3 -c "import socket
s = socket.socket(socket.AF_UNIX)
s.bind('$WORK/lille/tracd.sock')
s.listen()
print('listening', flush=True)
while True:
    s.accept()[0].close()")
stopping=$!
PIDS+=("$stopping")
read -r -u 3 _
trac lille status --tell || fail "the command has failed"
tells end 'tracd is not running' 0
kill "$stopping"
rm "$WORK/lille/tracd.sock"

say "a program that fails is named where people look, and tried again"
chmod -x "$WORK/program"
start lille
if trac lille status --tell 2>"$WORK/err"; then fail "nobody was told that it failed"; fi
grep -q "$WORK/program cannot be run" "$WORK/err" || fail "$(cat "$WORK/err")"
failing() { grep -q "alerts are not delivered, because the program $WORK/program fails" <(trac lille "$1"); }
for verb in status doctor; do failing $verb || fail "$verb: $(trac lille $verb 2>&1)"; done
chmod +x "$WORK/program"
trac lille status --tell
if failing status; then fail "it works again, and status says that it fails"; fi
stop lille
stop authority
check_all
