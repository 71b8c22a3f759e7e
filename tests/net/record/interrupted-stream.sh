#!/usr/bin/env bash
# A stream that is interrupted prints where to resume, and each line is then recorded once.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
mkfifo "$WORK/pipe"

# begin PREFIX COUNT OPTION...: starts a stream, and writes that many arrivals to $WORK/lines
begin() {
	seq -f "{\"action\": \"received\", \"serial\": \"$1%05gA\"}" "$2" >"$WORK/lines"
	before=$(field lac own_size)
	env --default-signal=INT "$BIN/trac" --home "$WORK/lac" record "${@:3}" - <"$WORK/pipe" \
		>"$WORK/said" 2>&1 &
	stream=$!
	exec {input}>"$WORK/pipe"
}
has_stream_recorded() { [ "$(field lac own_size)" -ge $((before + $1)) ]; }
# interrupt SIGNAL STATUS: the stream must end by that signal, although its input stays open
interrupt() {
	local status=0
	kill "-$1" "$stream"
	wait "$stream" || status=$?
	exec {input}>&-
	[ "$status" = "$2" ] || fail "the status after SIG$1 is $status: $(<"$WORK/said")"
}
resume() {
	read -ra from < <(grep -oE -- '--from [0-9]+(:[0-9a-f]+)?' "$WORK/said") ||
		fail "no advice: $(<"$WORK/said")"
	exits 0 trac lac record -q "${from[@]}" - <"$WORK/lines"
	field_is lac own_size $((before + $(wc -l <"$WORK/lines"))) ||
		fail "a line is lost or recorded twice after ${from[*]}"
}

say "Ctrl-C while the stream waits for the rest of a line"
begin 5CG1 20
{ head -n 10 "$WORK/lines" && printf '{"action": "rec'; } >&"$input"
wait_for 20 "the first lines are recorded" has_stream_recorded 10
interrupt INT 130
resume

say "SIGTERM while the stream is busy, with --json"
begin 5CG2 1500 --json
head -n 1400 "$WORK/lines" 1>&"$input" 2>/dev/null &
wait_for 20 "a line is recorded" has_stream_recorded 1
interrupt TERM 143
json_matches '.repeat_with == "--from \(.recorded + 1)"' cat "$WORK/said" || fail "$(<"$WORK/said")"
resume

say "a resumed stream that is interrupted at once keeps its place"
begin 5CG3 20 --from 8
is_waiting() { grep -qE '^SigCgt:.*[2367abef]$' "/proc/$stream/status" && [ "$(<"/proc/$stream/comm")" != bash ]; }
wait_for 20 "the stream has begun" is_waiting
interrupt INT 130
grep -q -- '--from 8$' "$WORK/said" || fail "$(<"$WORK/said")"
check_all
