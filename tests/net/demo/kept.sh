#!/usr/bin/env bash
# make demo KEEP=1: everything that it prints works, it starts only once, and neither Ctrl-C nor
# make demo-stop leaves a process or a file. The sample certificates in doc/ still verify.
# area: demo
# cost: light
. "$(dirname "$0")/../begin.bash"
KEEP=
export TMPDIR=$WORK BUILD PERCENT=10
demo=$WORK/tracd-demo-$UID
# shellcheck disable=SC2154  # the trap sets status
trap 'status=$?; set +e; tests/demo/stop.sh "$demo"; (exit $status); cleanup' EXIT

# is_gone SESSION...: true if the demo has left no file, and those sessions no process
is_gone() { [[ ! -e $demo && $(ps -o state= --sid "$*") != *[A-Y]* ]]; }
sessions() { cat "$demo"/*/pid; }
# printed LABEL: the address or command that the demo has printed after that label
printed() { sed -e ':a; /\\$/ { N; s/\\\n *//; ba }' "$WORK/story" | sed -n "s/^  $1  *//p"; }
# sign_in ADDRESS: follows the address as a new browser does, and sets $site
sign_in() {
	local ticket
	rm -f "$WORK/jar"
	ticket=$(curl -fsL -o "$WORK/page" -w '%{url_effective}' "$1")
	site=${ticket%%/\?*}
	curl -fs -c "$WORK/jar" "$site$(sed -n 's/.*url=\([^"]*\)".*/\1/p' "$WORK/page")"
}
page() { curl -fsL -b "$WORK/jar" -H 'Accept-Language: en' "$site$1"; }

say "Ctrl-C halfway"
KEEP=1 env --default-signal=INT setsid tests/demo/run.sh &>"$WORK/story" &
script=$!
PIDS+=("$script")
wait_for 60 "a workshop runs" test -s "$demo/exempleville/pid"
kill -STOP -- "-$script"
refused 1 "another demo is starting" env KEEP=1 tests/demo/run.sh
mapfile -t started < <(sessions)
kill -INT -- "-$script"
kill -CONT -- "-$script"
exits 130 wait "$script"
is_gone "$script" "${started[@]}" || fail "Ctrl-C has left something"

say "the story, through a pipe that no server may keep open"
KEEP=1 tests/demo/run.sh 2>&1 | cat >"$WORK/story" || fail "$(cat "$WORK/story")"
mapfile -t started < <(sessions)
[ "$(wc -l <"$WORK/story")" -le 48 ] || fail "the story is longer than a screen"
! sed "s,$WORK,/tmp,g; s,[^ ]*/bin/trac,build/bin/trac," "$WORK/story" | grep '.\{101\}' ||
	fail "a line is wider than 100 columns"

say "the addresses and commands"
for _ in first second; do
	sign_in "$(printed 'Workshop application')"
	says "Failed wipe" page '/?lang=en'
done
for text in "waiting for an after-sales repair" "is reserved" "bench-1" "Exemple Assurances"; do
	says "$text" page /
done
! grep "left without a recorded wipe" "$WORK/out" || fail "the application shows a false alarm"
says "Sacha Fictif" page /requests
says SIEG pdftotext "$(printed 'Report to the funder')" -
sign_in "$(printed 'Hub coordinator')"
says "Recyclerie de Fictiville" page /region
says "Haute-Garonne" visit --fail "$(printed 'Public dashboard')"
says atelier@demo.example visit --fail "$(printed Directory)"
says "Atelier d" visit --fail "$(printed "A label's QR code")"
says "Merci pour votre" visit --fail "$(printed "Its QR code")"
address=$(pdftotext "$(printed Certificate)" - | grep -o 'http://[^ ]*/verify')
exits 0 visit --fail "$address"
assert_json '.devices[0].data == "erased"' bash -c "$(printed 'HTTP API')"
exits 0 bash -c "$(printed 'Command line')"
assert_json '.pages == "same"' bash -c "$(printed 'Verify it') --json"
for sample in doc/sample/{certificate,justificatif}.pdf; do
	exits 0 trac nobody verify "$sample" --authority doc/sample/authority.vkey
done

say "a second start, and two stops"
says "$(printed 'Public dashboard')" env KEEP=1 tests/demo/run.sh
[ "$(sessions | xargs)" = "${started[*]}" ] || fail "the second start has replaced the network"
says "is stopped" tests/demo/stop.sh
is_gone "${started[@]}" || fail "the stop has left something"
says "No demo is running" tests/demo/stop.sh
