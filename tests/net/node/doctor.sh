#!/usr/bin/env bash
# trac doctor says what to do about a node that is missing, stopped, misconfigured
# or without peers, and reports a healthy one.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount

# doctor NAME EXIT LINE...: trac doctor must exit with that code, and each LINE
# must match the beginning of a line
doctor() {
	local name=$1 code=$2 got=0 line
	shift 2
	trac "$name" doctor >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = "$code" ] || fail "doctor of $name: exit $got, not $code: $(cat "$WORK/out")"
	for line; do
		grep -q -- "^$line" "$WORK/out" || fail "'$line' is not in: $(cat "$WORK/out")"
	done
}
# the output on a terminal with 100 columns
in_terminal() {
	script -qec "stty cols 100; '$BIN/trac' --home '$WORK/$1' doctor || true" /dev/null |
		tr -d '\r' >"$WORK/out"
	grep -q '^ok  home' "$WORK/out" || fail "nothing on the terminal: $(cat "$WORK/out")"
	if grep -E '^.{101}' "$WORK/out"; then fail "a line is longer than 100 columns"; fi
}

say "no node, and one that is off"
doctor alpha 78 '!!  home  *there is no node' ' *-> create a node with trac --home .* init'
make_authority
trac alpha init workshop --authority "$VKEY" --name alpha --commune 31555 --peer "$JOIN" >/dev/null
# there is no hub to vouch
echo 'witness_policy = 0' >>"$WORK/alpha/tracd.conf"
doctor alpha 69 'ok  settings' 'ok  owner' '!!  service  *tracd is not running' \
	' *-> TRAC_HOME=.* tracd-run'

say "settings that nobody can read name their line"
cp "$WORK/alpha/tracd.conf" "$WORK/good"
echo 'titel = "Alpha"' >>"$WORK/alpha/tracd.conf"
doctor alpha 78 '!!  settings  *.*tracd.conf:[0-9]*: there is no setting "titel"'
in_terminal alpha
cp "$WORK/good" "$WORK/alpha/tracd.conf"

say "not admitted, then a member without a backup"
start alpha
doctor alpha 77 'ok  service' '!!  member  *this node is not a member yet'
trac alpha member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
wait_for 30 "alpha knows that it is admitted" field_is alpha admitted true
wait_for 30 "alpha is linked" field_is alpha links 1
doctor alpha 1 'ok  member' 'ok  links' '!!  backup  *no backup was made yet'

say "from the first day the code must be confirmed, and a backup must lie on another disk"
ELSEWHERE=/mnt/usb
mount -t tmpfs none /mnt
mkdir "$ELSEWHERE"
doctor alpha 1 '!!  keys  *nobody has confirmed' ' *-> .* backup --confirm-code'
confirm_code alpha
memory=$(mktemp -d /dev/shm/trac-XXXXXX)
for place in "$WORK/saved" "$memory"; do
	trac alpha backup --quiet "$place"
	doctor alpha 1 'ok  keys' '!!  copy  *no backup was made on another disk'
done
rm -r "$memory"
trac alpha backup --quiet "$ELSEWHERE/alpha"
doctor alpha 0 "ok  copy  *days .*$ELSEWHERE/alpha"
grep -q 'Nothing needs you' <(trac alpha status) || fail "$(trac alpha status)"

say "restic has taken the backups elsewhere"
rm "$WORK/alpha/last-copy"
trac alpha backup --copied 'restic on the NAS'
doctor alpha 0 'ok  copy  *days .*restic on the NAS'

say "the first init asks for that disk, and what it writes there brings the node back"
mkfifo "$WORK/hands"
exec {hands}<>"$WORK/hands"
script -qefc "'$BIN/trac' --home '$WORK/beta' init workshop --authority '$VKEY' --name beta" \
	"$WORK/typed" <"$WORK/hands" >/dev/null &
asking=$!
PIDS+=("$asking")
# answer QUESTION TEXT
answer() {
	wait_for 20 "it says: $1" grep -q "$1" "$WORK/typed"
	echo "$2" >&"$hands"
}
answer 'Enter: later' "$WORK"
answer 'is on the same disk as this node' "$ELSEWHERE"
wait "$asking" || fail "$(cat "$WORK/typed")"
exec {hands}>&-
grep -oE '([0-9A-Z]{4}-){6}[0-9A-Z]{4}' "$WORK/typed" >"$WORK/words"
start beta
doctor beta 77 "ok  copy .*$ELSEWHERE/tracd-beta"
stop beta
mv "$WORK/beta" "$WORK/lost"
trac beta restore --keys "$ELSEWHERE/tracd-beta" --passphrase-file "$WORK/words" >/dev/null
cmp "$WORK/lost/keys/sign.key" "$WORK/beta/keys/sign.key" || fail "another key came back"
rm -r "$WORK/lost"

say "an old backup, then a new one: all is well"
echo "2020-01-02T03:04:05Z /mnt/save" >"$WORK/alpha/last-backup"
doctor alpha 1 '!!  backup  *the last backup is [0-9]* days old'
echo "$(date -u +%FT%TZ) /mnt/save" >"$WORK/alpha/last-backup"
doctor alpha 0 'ok  backup  *days since the last backup: 0; that backup is in /mnt/save'
trac alpha doctor --json >"$WORK/out"
grep -q '"good": true,$' "$WORK/out" || fail "JSON does not say that all is well"
