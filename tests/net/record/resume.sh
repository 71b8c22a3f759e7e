#!/usr/bin/env bash
# When trac record gives up, its advice is enough to continue without missing or
# repeated events; also with a node in quarantine and with a full disk.
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming not_arrived not_counted

# lines FROM TO: prints events
lines() {
	seq -f "{'kind':'stocked','serial':'LINE%07.0f','maker':'HP','place':'shop'}" "$1" "$2" |
		tr "'" '"'
}
one() { trac alpha record --kind stocked serial="$1" maker=HP place=shop "${@:2}"; }
# error_part PATTERN: prints the match in the last error message
error_part() { grep -oE -e "$1" "$WORK/err" || fail "no \"$1\" in: $(cat "$WORK/err")"; }
own_size_is() { field_is alpha own_size "$1" || fail "$(field alpha own_size) events, not $1"; }
end_alpha() {
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
}
# vanish: kills tracd and removes its settings, so that trac gives up waiting for it
vanish() {
	kill -KILL "$(pid_of alpha)"
	mv "$WORK/alpha/tracd.conf" "$WORK/conf"
	wait "$(pid_of alpha)" 2>/dev/null || true
}
come_back() {
	mv "$WORK/conf" "$WORK/alpha/tracd.conf"
	start alpha
}

make_authority
make_node workshop alpha --commune 31555

say "a tracd that does not run is not waited for"
status=0
timeout 30 "$BIN/trac" --home "$WORK/alpha" record --kind stocked serial=ONE0 maker=HP \
	place=shop 2>"$WORK/err" || status=$?
[ "$status" = 69 ] || fail "exit $status, not 69"
error_part 'is not running' >/dev/null

say "two equal events are two"
start alpha
one ONE1 >/dev/null
one ONE1 >/dev/null
lines 1 1 | trac alpha record --quiet -
lines 1 1 | trac alpha record --quiet -
own_size_is 4

say "a file and a scanned event reach the tracd that is started anew"
mkfifo "$WORK/photo.png"
# hand_over: delivers the photo only after tracd has returned
hand_over() {
	: >"$WORK/wanted"
	until [ -e "$WORK/back" ]; do read -rt 0.05 <> <(:) || true; done
	head -c 3000000 /dev/zero
}
trac alpha attach "$WORK/photo.png" >"$WORK/attached" &
attaching=$!
hand_over >"$WORK/photo.png" &   # trac opens the file after it has connected
wait_for 20 "the photo is read" test -e "$WORK/wanted"
coproc SCAN { trac alpha scan; }
# shellcheck disable=SC2154
scanning=$SCAN_PID in=${SCAN[1]} out=${SCAN[0]}
read -rn 1 _ <&"$out"   # the first prompt shows that it is connected
end_alpha
start alpha
: >"$WORK/back"
wait "$attaching" || fail "the file is not attached"
trac alpha attach --get "$(cut -d: -f1 "$WORK/attached")" "$WORK/photo" || fail "it is not there"
printf '%s\n' serial=SCAN1 HP received donor school '' laptop '' q >&"$in"
cat <&"$out" >"$WORK/scanned" || true
wait "$scanning" || fail "trac scan: $(cat "$WORK/scanned")"
own_size_is 5

say "an event whose answer is lost"
# insist N: records events one after the other until tracd is gone
insist() { while one ONE2 >>"$WORK/recorded.$1" 2>"$WORK/err.$1"; do :; done; }
some() { [ -s "$WORK/recorded.1" ]; }
# repeat until tracd is killed between a request and its reply
recorded=5 ids=()
until [ ${#ids[@]} -gt 0 ]; do
	rm -f "$WORK"/recorded.*
	insisting=()
	for i in {1..6}; do
		insist "$i" &
		insisting+=($!)
	done
	wait_for 20 "events are recorded" some
	vanish
	wait "${insisting[@]}"
	come_back
	recorded=$((recorded + $(cat "$WORK"/recorded.* | wc -l)))
	mapfile -t ids < <(grep -ohE 'id=[0-9a-f]{32}' "$WORK"/err.*)
done
for id in "${ids[@]}"; do one ONE2 "$id" >/dev/null; done
recorded=$((recorded + ${#ids[@]}))
own_size_is "$recorded"
one ONE2 "${ids[0]}" | grep -q '^already recorded: alpha/' || fail "it is recorded twice"

say "a bad line ends a stream, which goes on from there"
{ lines 1 2; echo 'bad'; lines 4 4; } >"$WORK/lines"
if trac alpha record - <"$WORK/lines" >/dev/null 2>"$WORK/err"; then fail "a bad line is taken"; fi
[ "$(error_part '--from [^ ]*')" = '--from 3' ] || fail "not from line 3: $(cat "$WORK/err")"
lines 1 4 | trac alpha record --quiet - --from 3
own_size_is $((recorded + 4))

say "a stream whose answer is lost"
# No history is read for an announcement, so the request that is lost is the one that records.
announcements() {
	seq -f "{'kind':'donation_announced','donor_type':'school','count':%.0f}" "$1" "$2" | tr "'" '"'
}
coproc RECORD { trac alpha record - 2>"$WORK/err"; }
# shellcheck disable=SC2154
asking=$RECORD_PID in=${RECORD[1]} out=${RECORD[0]}
announcements 5 5 >&"$in"
read -r answer <&"$out"
[[ $answer = 'recorded: alpha/'* ]] || fail "the first line: $answer"
kill -STOP "$(pid_of alpha)"
announcements 6 6 >&"$in"
vanish
exec {in}>&-
if wait "$asking"; then fail "recorded without a tracd"; fi
come_back
from=$(error_part '--from 2:[0-9a-f]{32}')
# shellcheck disable=SC2086
for time in first second; do
	announcements 5 7 | trac alpha record --quiet - $from || fail "$time"
done
own_size_is $((recorded + 7))

say "an event is known in quarantine, too, and when its log is whole again"
size=$((recorded + 7))
wait_for 20 "all is held" field_is authority entries $size
stop alpha
cp -a "$WORK/alpha/store" "$WORK/old"
start alpha
id=id=0123456789abcdef0123456789abcdef
one ONE3 "$id" >/dev/null
wait_for 20 "it is held" field_is authority entries $((size + 1))
stop alpha
stop authority
rm -r "$WORK/alpha/store"
mv "$WORK/old" "$WORK/alpha/store"
start alpha
field_is alpha quarantine true || fail "an old copy is not in doubt"
one ONE3 "$id" | grep -q '^recorded: ' || fail "it is not recorded aside"
one ONE3 "$id" | grep -q '^already recorded: ' || fail "it is recorded aside twice"
one ONE4 >/dev/null
start authority
wait_for 30 "all is published" field_is alpha published_size $((size + 2))
wait_for 20 "the authority holds it" field_is authority entries $((size + 2))
one ONE3 "$id" | grep -q "^already recorded: alpha/$size\$" || fail "it lost its place"

say "a full disk in the middle of a stream"
if mkdir "$WORK/tight" && mount -t tmpfs -o size=8m,mode=700 none "$WORK/tight" 2>/dev/null
then
	trap 'umount -l "$WORK/tight"; cleanup' EXIT
	make_node workshop tight --commune 31555
	start tight
	lines 1 60000 >"$WORK/lines"
	if trac tight record --quiet - <"$WORK/lines" 2>"$WORK/err"; then
		fail "60,000 events fit into 8 MB"
	fi
	from=$(error_part '--from [0-9]+[^ ]*')
	mount -o remount,size=200m "$WORK/tight"
	# shellcheck disable=SC2086
	trac tight record --quiet - $from <"$WORK/lines" || fail "room again, and still refused"
	field_is tight own_size 60000 || fail "$(field tight own_size) events, not 60000"
	stop tight
else
	say "not possible: a full disk needs root to mount one"
fi
check_all
