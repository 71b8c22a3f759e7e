#!/usr/bin/env bash
# Large requests to record events: one with an event that is refused, one whose client goes away,
# and many when tracd is stopped or killed leave what was answered, and each event once.
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha
start alpha
append() { /usr/bin/python3 tests/lib/append.py "$WORK/alpha/tracd.sock" "$@" >"$WORK/answers"; }
answers() { diff "$WORK/answers" - >&2 || fail "$1"; }
holds() { field_is alpha own_size "$1" || fail "$(field alpha own_size) events, not $1: $2"; }

say "an event in the middle is refused"
append 0 3000 1000 1599
answers "the answers do not say what was recorded" <<END
1000 0 999 0
599 1000 1598 0 event 600 of 1000: commune is missing: give the INSEE code of the place
1000 1599 2598 0
END
holds 2599 "all but the refused one and those behind it"

say "the same again, whole: small and large requests are answered in their order"
append 0 3000 1000
answers "what was recorded is not known again" <<END
1000 0 999 1000
1000 1000 2999 599
1000 1599 2598 1000
END
append 3000 601 300
answers "the answers are not in the order of the requests" <<END
300 3000 3299 0
300 3300 3599 0
1 3600 3600 0
END

say "a client goes away"
append 4000 2000 2000 gone
wait_for 20 "what it sent is recorded" field_is alpha own_size 5601
trac alpha show APPEND0005999 >"$WORK/show" || fail "the last event is not found"

# whole WHAT: what was answered is kept, and after the same is sent again each event is there once
whole() {
	local answered
	answered=$(awk '{ sum += $1 } END { print sum + 0 }' "$WORK/answers")
	start alpha
	[ "$(field alpha own_size)" -ge $((before + answered)) ] ||
		fail "$1: $answered were answered, and $(($(field alpha own_size) - before)) are kept"
	# at most two requests were sent and not answered
	append "$first" $((answered + 5000)) 1000
	holds $((before + answered + 5000)) "$1"
}
for how in TERM KILL TERM KILL; do
	say "tracd gets SIG$how meanwhile"
	before=$(field alpha own_size)
	first=$((before + 10000))
	: >"$WORK/answers"
	append "$first" 5000000 1000 &   # so many that the signal always comes first
	sender=$!
	wait_for 20 "five requests are answered" awk 'END { exit NR < 5 }' "$WORK/answers"
	kill -"$how" "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	! wait "$sender" || fail "all was answered before the signal came"
	whole "SIG$how"
done
check_all
