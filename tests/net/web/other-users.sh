#!/usr/bin/env bash
# trac web and others: another user of the same PC gets nothing but a refusal, also with the
# address and the cookie of its owner, and cannot shut the owner out; what only reads writes
# nothing; a tablet is let in by a code that only its own guesses use up; files of one name are
# both kept.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

OTHER=65534   # the number of the user nobody
as_other=(setpriv --reuid "$OTHER" --regid "$OTHER" --clear-groups)
other() { "${as_other[@]}" "$@"; }
[ "$(id -u)" -eq 0 ] || { say "not possible: acting as another user needs root"; exit 0; }
command -v setpriv >/dev/null || { say "missing: setpriv, of util-linux"; exit 0; }

# web OPTION...: starts trac web; sets $ADDRESS, $SITE and $WEB
web() {
	rm -f "$WORK/address"
	XDG_RUNTIME_DIR=$WORK/run XDG_STATE_HOME=$WORK/run XDG_DATA_HOME=$WORK/run \
		"$BIN/trac" --home "$WORK/alpha" web --json "$@" >"$WORK/address" 2>"$WORK/web.log" &
	WEB=$!
	PIDS+=("$WEB")
	wait_for 10 "an address" test -s "$WORK/address"
	ADDRESS=$(sed 's/.*"address": "//; s/".*//' "$WORK/address")
	SITE=${ADDRESS%%/\?*}
}
end_web() { kill "$WEB"; wait "$WEB" || true; }
# gets STATUS WORDS COMMAND...: runs curl so, and expects that answer
gets() {
	local status=$1 words=$2 got
	shift 2
	got=$("$@" -s -o - -w '\n%{http_code}') || true
	[ "${got##*$'\n'}" = "$status" ] || fail "${got##*$'\n'}, not $status: $*: ${got:0:600}"
	[[ $got == *"$words"* ]] || fail "not \"$words\": $*: ${got:0:2000}"
}
# enter: lets this user in, as a browser does; the cookie is in $WORK/jar
enter() {
	local next
	next=$(curl -s "$ADDRESS" | sed -n 's/.*url=\([^"]*\)".*/\1/p')
	curl -s -o /dev/null -c "$WORK/jar" "$SITE$next"
}
mine=(curl -b "$WORK/jar")

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
mkdir -m 700 "$WORK/run" "$WORK/tools"

say "the browser is started by a private file: the address stands in no list of processes"
cat >"$WORK/tools/xdg-open" <<-END
	#!/bin/sh
	echo "\$1" >$WORK/opened
END
chmod +x "$WORK/tools/xdg-open"
DISPLAY=:9 PATH=$WORK/tools:$PATH web
wait_for 10 "the browser is started" test -s "$WORK/opened"
opened=$(cat "$WORK/opened")
[ "$(stat -c %a "$opened")" = 600 ] || fail "others can read $opened"
grep -qF "$ADDRESS" "$opened" || fail "$opened does not lead on"

say "another user gets nothing but a refusal"
gets 403 "another user of this computer" other curl "$ADDRESS"
gets 403 "another user of this computer" other curl "$SITE/"
enter
gets 200 "Settings" "${mine[@]}" "$SITE/node"
cookie=$(awk '$6 ~ /^trac[0-9]/ { print $6 "=" $7 }' "$WORK/jar")
gets 403 "another user of this computer" other curl -H "Cookie: $cookie" "$SITE/node"
gets 403 "another user of this computer" other curl -H "Cookie: $cookie" -d code=PF0S1 "$SITE/look"
gets 403 "" curl "$ADDRESS"

say "and cannot shut the owner out: 1,100 connections that say nothing"
cat >"$WORK/idle.py" <<-'END'
	import resource, socket, sys, time
	resource.setrlimit(resource.RLIMIT_NOFILE, (1200, 1200))
	held = []
	for _ in range(1100):
	    one = socket.socket()
	    one.setblocking(False)
	    one.connect_ex(('127.0.0.1', int(sys.argv[1])))
	    held.append(one)
	print('held', flush=True)
	time.sleep(600)
END
chmod 755 "$WORK" && chmod 644 "$WORK/idle.py"
"${as_other[@]}" /usr/bin/python3 "$WORK/idle.py" "${SITE##*:}" >"$WORK/held" &
PIDS+=($!)
wait_for 20 "the connections are held" test -s "$WORK/held"
gets 200 "Settings" "${mine[@]}" --max-time 10 "$SITE/node"
kill "${PIDS[-1]}"

say "an address alone records nothing, also one of released pages"
size=$(field alpha own_size)
gets 200 'PF0S1' "${mine[@]}" -L "$SITE/look?device=PF0S1"
for path in 'act?act=received&device=0+PF0S1&a.donor_type=company' 'undo?entries=alpha/0' \
	'left?do=record'; do
	"${mine[@]}" -sL -o /dev/null "$SITE/$path"
done
field_is alpha own_size "$size" || fail "looking at an address recorded something"

say "two dropped files of one name are both kept"
form=$("${mine[@]}" -s "$SITE/import" | sed -n 's/.*piece?form=\([0-9a-f]*\).*/\1/p')
piece() { # DROP NAME TEXT
	"${mine[@]}" -s -H 'Content-Type: application/octet-stream' --data-binary "$3" \
		"$SITE/import/piece?form=$form&drop=$1&name=$2&at=0&time=0"
}
drop=$(piece "" a/list.csv first | sed 's/.*"drop": "\([0-9a-f]*\)".*/\1/')
piece "$drop" a/list.csv second | grep -q '"name": "a/2 list.csv"' || fail "the second has no other name"
cat "$WORK"/run/trac-web/*/drop-"$drop"/files/a/*.csv | sort | tr '\n' ' ' >"$WORK/kept"
grep -q "first" "$WORK/kept" || fail "the first file is gone: $(cat "$WORK/kept")"
grep -q "second" "$WORK/kept" || fail "the second file is gone: $(cat "$WORK/kept")"
end_web

say "behind a proxy, which another user runs, there is the page that asks for the code"
web --no-browser --proxy https://atelier.example
enter
code=$("${mine[@]}" -s "$SITE/node" | sed -n 's/.*class="big">\([0-9]* [0-9]*\)<.*/\1/p')
[ "$code" ] || fail "no code is shown"
from=(other curl -H 'Host: atelier.example' -H 'Accept-Language: en' -H)
gets 200 "Enter the code" "${from[@]}" 'X-Forwarded-For: 10.0.0.7' "$SITE/"
for type in application/json application/x-www-form-urlencoded; do
	gets 403 "" "${from[@]}" "Content-Type: $type" -d 'report={"type": "Snapshot"}' "$SITE/"
done
gets 200 "Enter the code" "${from[@]}" 'X-Forwarded-For: 10.0.0.7' "$SITE/?code=${code/ /}"
for _ in 1 2 3 4; do
	gets 200 "Wrong code" "${from[@]}" 'X-Forwarded-For: 10.0.0.7' -d "code=000000" "$SITE/"
done
gets 200 "Too many wrong codes" "${from[@]}" 'X-Forwarded-For: 10.0.0.7' -d "code=000000" "$SITE/"
gets 200 "Too many wrong codes" "${from[@]}" 'X-Forwarded-For: 10.0.0.7' -d "code=$code" "$SITE/"
gets 303 "Secure" "${from[@]}" 'X-Forwarded-For: 10.0.0.7, 10.0.0.8' -i -d "code=$code" "$SITE/"

say "and 200 forms that are never whole take little memory"
cat >"$WORK/half.py" <<-'END'
	import resource, socket, sys, time
	held = []
	for _ in range(200):
	    one = socket.socket()
	    one.settimeout(0.05)
	    try:
	        one.connect(('127.0.0.1', int(sys.argv[1])))
	        one.sendall(b'POST / HTTP/1.1\r\nHost: atelier.example\r\n'
	                    b'Content-Length: 2000000\r\n\r\n' + b'x' * 1999000)
	    except OSError:
	        pass
	    held.append(one)
	print('held', flush=True)
	time.sleep(600)
END
chmod 644 "$WORK/half.py"
rm "$WORK/held"
"${as_other[@]}" /usr/bin/python3 "$WORK/half.py" "${SITE##*:}" >"$WORK/held" &
PIDS+=($!)
wait_for 120 "the forms are half sent" test -s "$WORK/held"
peak=$(awk '/VmHWM/ { print int($2 / 1024) }' "/proc/$WEB/status")
say "trac web took $peak MB at most"
[ "$peak" -lt 250 ] || fail "half-sent forms take $peak MB"
end_web
check_all
