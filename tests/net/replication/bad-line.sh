#!/usr/bin/env bash
# The member log is frozen by a fork, and guardians have replaced its key. A peer
# that sends the new head with an invalid cosignature is refused, and nothing of
# it is stored: an honest node would pass the invalid line on and be refused
# itself.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

forked() { trac "$1" evidence --json | grep '/members' >/dev/null; }
well() { ! forked "$1"; }
level() { field_is "$1" members_size "$(field authority members_size)"; }
told() { grep -- "$2" "$WORK/$1/tracd.log" >/dev/null; }
# dials NAME FROM TO: replaces one address by another with the same link key
dials() { sed -i "s/@$2/@$3/" "$WORK/$1/tracd.conf"; }
LINE="— $NETWORK/lille "
# harm NAME: changes one character in each cosignature of lille in its store
harm() {
	LC_ALL=C sed -i "s|^\($LINE.\{40\}\)[^A]|\1A|; t; s|^\($LINE.\{40\}\)A|\1B|" \
		"$WORK/$1/store/data.mdb"
}
# served: lyon has the newest head of the member log, with the cosignature of lille
served() {
	curl -sf "http://127.0.0.1:$(field lyon http_port)/logs/members/checkpoint" >"$WORK/head" &&
		[ "$(sed -n 2p "$WORK/head")" = "$(field authority members_size)" ] &&
		grep "^$LINE" "$WORK/head"
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
next_port
make_node hub lyon --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --http 127.0.0.1:0
start lyon
make_node workshop beta --peer "$(field lyon link_key)@127.0.0.1:$PORT"
start beta
for i in 1 2; do
	"$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"
done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
for name in lille lyon beta; do wait_for 20 "$name knows the guardians" level $name; done
for name in lille lyon beta authority; do stop $name; done

say "a thief of the authority's key freezes the member log"
cp -a "$WORK/authority" "$WORK/thief"
cp -a "$WORK/authority.fence" "$WORK/thief.fence"
next_port
THIEF=127.0.0.1:$PORT
HONEST=${JOIN#*@}
sed -i '/^peers/d; /^hubs_to_dial/d; /^listen/d' "$WORK/thief/tracd.conf"
printf 'listen = "tcp://%s"\nhubs_to_dial = 0\n' "$THIEF" >>"$WORK/thief/tracd.conf"
start thief
trac thief recover --consent --yes >/dev/null
stolen() { trac thief member move lille 127.0.0.1:9 >/dev/null; }
wait_for 20 "the thief states" stolen
stop thief
start authority
trac authority member move lille "127.0.0.1:10" >/dev/null
start lyon
wait_for 20 "lyon follows the authority" level lyon
stop authority
start thief
dials lyon "$HONEST" "$THIEF"
trac lyon reload >/dev/null
wait_for 40 "lyon has evidence" forked lyon
stop thief
rm -r "$WORK/thief"
dials lyon "$THIEF" "$HONEST"
for name in authority lille beta; do start $name; done
trac lyon reload >/dev/null
for name in authority lille beta; do wait_for 40 "$name has evidence" forked $name; done
stop beta

say "the guardians replace the key, and lille vouches for what goes on"
trac authority member succession -o "$WORK/succession" >/dev/null
for i in 1 2; do
	"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null
done
trac authority member succeed "$WORK/succession" >/dev/null
for name in lille lyon; do
	wait_for 40 "$name follows" level $name
	wait_for 20 "$name is well" well $name
done
wait_for 40 "lille vouches for it" served

say "who was away gets it with a bad line"
for name in authority lille lyon; do stop $name; done
cp "$WORK/lyon/store/data.mdb" "$WORK/whole"
harm lyon
if cmp -s "$WORK/lyon/store/data.mdb" "$WORK/whole"; then fail "no line was harmed"; fi
start lyon
served_bad() { curl -sf "http://127.0.0.1:$(field lyon http_port)/logs/members/checkpoint"; }
wait_for 20 "lyon serves" served_bad
bad=$(served_bad | grep "^$LINE")
if grep -qxF -- "$bad" "$WORK/head"; then fail "that line is good"; fi
start beta
wait_for 40 "beta refuses it" told beta 'is not valid'
forked beta || fail "beta has taken the head that was refused"
stop lyon
stop beta
if grep -aqF -- "$bad" "$WORK/beta/store/data.mdb"; then fail "beta keeps the bad line"; fi

say "and follows who hands it on as it is"
for name in authority lille beta; do start $name; done
wait_for 40 "beta follows" level beta
wait_for 20 "beta is well" well beta
for name in authority lille beta; do stop $name; done
rm -r "$WORK/lyon"
check_all
