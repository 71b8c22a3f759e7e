#!/usr/bin/env bash
# A workshop whose join line was left out at trac init says what is missing, and gets it with trac
# join.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
trac alpha init workshop --authority "$VKEY" --name alpha --commune 31555 >/dev/null
trac alpha member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null

say "a line that is none changes nothing"
cp "$WORK/alpha/tracd.conf" "$WORK/conf"
if trac alpha join nowhere 2>"$WORK/err"; then fail "it is taken"; fi
grep -q 'nor a join line' "$WORK/err" || fail "$(cat "$WORK/err")"
cmp "$WORK/conf" "$WORK/alpha/tracd.conf"

say "status and peers say what to do, and doing it helps"
start alpha
for verb in status peers; do
	trac alpha $verb >"$WORK/out" 2>&1 || true
	tr -s ' \n' ' ' <"$WORK/out" | grep -q 'join LINE' || fail "$verb: $(cat "$WORK/out")"
done
trac alpha join "$JOIN" >"$WORK/out"
grep -q 'tracd is connecting to that node' "$WORK/out" || fail "$(cat "$WORK/out")"
wait_for 20 "the two link" field_is alpha links 1
if trac alpha join "$JOIN" 2>"$WORK/err"; then fail "it is there twice"; fi
grep -q 'already has this join line' "$WORK/err" || fail "$(cat "$WORK/err")"
cp "$WORK/alpha/tracd.conf" "$WORK/conf"
sed -i 's/^peers/#&/' "$WORK/alpha/tracd.conf"
trac alpha join "$JOIN" >/dev/null || fail "a line that somebody put aside is taken for one"
for port in $(seq 15); do
	trac alpha join "${JOIN%:*}:$port" >/dev/null || fail "line $((port + 1)) is refused"
done
if trac alpha join "${JOIN%:*}:16" 2>"$WORK/err"; then fail "more than tracd takes"; fi
grep -q 'Remove one first' "$WORK/err" || fail "$(cat "$WORK/err")"
cp "$WORK/conf" "$WORK/alpha/tracd.conf"

say "it stays so"
stop alpha
start alpha
wait_for 20 "the two link again" field_is alpha links 1
stop alpha
stop authority
check_all
