#!/usr/bin/env bash
# The programs that set up and run a node read addresses alike, ignore no option in silence, and
# answer a mistake with the way forward.
# area: node
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# found NAME OPTION...: creates an authority, which this test never starts
found() { trac "$1" init authority --network try.example --name server "${@:2}"; }
setting_is() { [ "$(trac "$1" config get "$2")" = "$3" ] || fail "$(cat "$WORK/$1/tracd.conf")"; }

say "an incomplete trac init names everything that is missing, and the other ways to begin"
refused 65 31555 trac new init standalone --name new --commune 31000
for way in 'trac join' 'init authority' 'init standalone'; do
	refused 64 "$way" trac new init workshop
done
refused 64 '--network NETWORK --name NAME --address' trac new init authority
refused 64 'not a loopback address' found new --http 0.0.0.0:7480
[ ! -e "$WORK/new" ] || fail "a node was created"

say "options, trac config and tracd.conf take the same addresses"
count=0
while read -r name typed stored; do
	node=node$((++count))
	if [ "$stored" ]; then
		exits 0 found "$node" "--$name" "$typed"
		setting_is "$node" "$name" "$stored"
		exits 0 trac "$node" config set "$name" "$typed"
		setting_is "$node" "$name" "$stored"
	else
		exits 64 found "$node" "--$name" "$typed"
		exits 0 found "$node"
		exits 78 trac "$node" config set "$name" "$typed"
	fi
	sed -i "/^$name /d" "$WORK/$node/tracd.conf"
	say "$name = \"$typed\"" >>"$WORK/$node/tracd.conf"
	exits $((${#stored} ? 0 : 78)) "$BIN/tracd" --home "$WORK/$node" --check
done <<'END'
listen 127.0.0.1:7500 tcp://127.0.0.1:7500
listen tcp://*:0 tcp://*:0
listen localhost:7500 tcp://127.0.0.1:7500
listen :7500
listen *:65536
address hub.example:7500 tcp://hub.example:7500
address tcp://[::1]:07500 tcp://[::1]:7500
address *:7500
address hub.example:0
address udp://hub.example:7500
http tcp://localhost:0 localhost:0
http hub.example:7480
END

say "only a loopback address keeps a new node from listening on all interfaces"
while read -r address listen; do
	node=node$((++count))
	exits 0 found "$node" --address "$address:7500"
	setting_is "$node" listen "tcp://$listen:7500"
done <<'END'
hub.example *
127.example *
127.0.0.2 127.0.0.2
[::1] [::1]
localhost 127.0.0.1
END
refused 0 "config set listen '*:7500'" trac "$node" config set address hub.example:7500

say "trac join and trac init warn of options that do not apply"
make_authority
invitation=$(trac authority invite lac --commune 31555 --quiet)
exits 0 trac lac join --yes "$invitation" --title Lac
[ ! -s "$WORK/err" ] || fail "$(<"$WORK/err")"
for option in --title=Pont --commune=31254 --address=127.0.0.1:1; do
	warning="${option%=*} has no effect"
	refused 0 "$warning" trac lac join --yes "$invitation" "$option"
	refused 0 "$warning" trac lac join --authority "$option"
	refused 0 "$warning" trac authority join "$option"
	refused 0 "$warning" trac lac join "${JOIN%:*}:$((++count))" "$option"
done
exits 0 trac alone init standalone --name alone --commune 31555
exits 0 trac alone init workshop --authority "$VKEY" --yes
refused 0 '--commune has no effect' trac alone init standalone --commune 31254

say "so do the other programs, or they refuse"
refused 0 'no effect' "$BIN/tracd" --print-sample --check
refused 78 '--parts has no effect' "$BIN/tracd" --home "$WORK/new" --parts
for program in tracd tracd-run tracd-net tracd-http tracd-sql tracd-admin; do
	[ ! -e "$BIN/$program" ] || exits 64 "$BIN/$program" --nonsense 3</dev/null </dev/null
done
refused 64 'needs a directory' "$BIN/tracd-run" --background --home
refused 64 "invalid argument '--nonsense'" \
	"$BIN/tracd-run" --background --nonsense "--home=$WORK/authority"
