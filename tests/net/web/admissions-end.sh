#!/usr/bin/env bash
# The admission of a phone lasts while it is used, and ends after 90 days without use. An upgrade
# ends those of the last release.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
late_clock || exit 0

make_authority
enter_web authority
web=${PIDS[-1]}
# restart DAYS: starts trac web again, that many days later, for phones behind a proxy
restart() {
	kill "$web"
	wait "$web" || true
	rm "$WORK/address"
	LATE_S=$(($1 * 86400)) LD_PRELOAD=$LATE "$BIN/trac" --home "$WORK/authority" web --json \
		--no-browser --proxy https://atelier.example >"$WORK/address" &
	web=$!
	PIDS+=("$web")
	wait_for 10 "trac web has an address" test -s "$WORK/address"
}
phone() { curl -si -H 'Host: atelier.example' -H 'Accept-Language: en' "${@:2}" "${site:?}$1"; }
# admit: prints the cookie of a new phone
admit() {
	local secret
	secret=$(curl -s -b "$WORK/jar" "$site/room/codes" | sed -n 's/.*data-join="\([^"]*\)".*/\1/p')
	phone / -d "join=$secret" | sed -n 's/^Set-Cookie: \(trac[0-9]*=[0-9a-f]*\).*/\1/p'
}
is_in() { says 'Who works here?' phone /who -b "$1"; }
is_out() { says 'Enter the code' phone /who -b "$1"; }

restart 0
used=$(admit) idle=$(admit)
is_in "$idle"
restart 89
is_in "$used"
grep -q 'Set-Cookie: .*Max-Age=7776000' "$WORK/out" || fail "the cookie is not renewed"
restart 91
is_in "$used"
is_out "$idle"
restart 182
is_out "$used"

say "a clock that is right again revives nothing"
restart 0
is_out "$idle"

say "the upgrade"
need_released
kill "$web"
wait "$web" || true
rm -r "$WORK/run"
BIN=$RELEASED enter_web authority
web=${PIDS[-1]}
BIN=$RELEASED restart 0
old=$(admit)
is_in "$old"
restart 0
is_out "$old"
! grep -rq "${old#*=}" "$WORK/run" || fail "the old admission is still stored"
