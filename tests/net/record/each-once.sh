#!/usr/bin/env bash
# Repeated SIGKILL of tracd while events are recorded: every command succeeds, and
# every event is stored exactly once, at this node and at its peer.
# ROUNDS: number of kills (20, which take about 15 s)
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

rounds=${ROUNDS:-20}

# lines PREFIX FROM TO: prints events for devices PREFIX0000001 ...
lines() {
	seq -f "{'kind':'stocked','serial':'$1%07.0f','maker':'HP','place':'shop'}" "$2" "$3" |
		tr "'" '"'
}
enough() { [ -e "$WORK/enough" ]; }

# a program that writes one event at a time and waits for each reply
talk() {
	local i=0 answer
	coproc RECORD { trac alpha record - 2>"$WORK/talk.err"; }
	# shellcheck disable=SC2154
	local pid=$RECORD_PID in=${RECORD[1]} out=${RECORD[0]}
	until enough; do
		lines TALK $((i + 1)) $((i + 1)) >&"$in"
		read -r answer <&"$out" || break
		[[ $answer = 'recorded: '* ]] || break
		i=$((i + 1))
		echo "$i" >"$WORK/talked"
	done
	exec {in}>&-
	wait "$pid"
}

# insist COMMAND...: repeats the command while it fails because tracd is not running
insist() {
	until "$@" 2>"$WORK/insist.err"; do
		grep -q 'is not running' "$WORK/insist.err" || return 1
	done
}
one() {
	trac alpha record --quiet --kind stocked serial="$(printf 'ONES%07d' "$1")" maker=HP place=shop
}
many() { lines MANY "$1" "$2" | trac alpha record --quiet -; }

# commands with one event and with many
commands() {
	local i=0
	until enough; do
		insist one $((i + 1)) || return
		insist many $((i * 100 + 1)) $((i * 100 + 100)) || return
		i=$((i + 1))
		echo "$i" >"$WORK/commanded"
	done
}

# number FILE: reads a number from a file that may be rewritten at that moment
number() {
	local n=
	until [ "$n" ]; do n=$(cat "$WORK/$1"); done
	echo "$n"
}
# both made progress since the last kill, so that no request is hit by every kill
both_went_on() { [ "$(number talked)" -gt "$talked" ] && [ "$(number commanded)" -gt "$commanded" ]; }

# serials NODE: the serials of all entries of alpha's log at that node
serials() {
	trac "$1" log export --quiet --log alpha "$WORK/tiles-$1"
	find "$WORK/tiles-$1" -path '*entries*' -type f \
		-exec grep -aohE '(TALK|ONES|MANY)[0-9]{7}' {} +
}

make_authority
make_node workshop alpha --commune 31555
start alpha
echo 0 | tee "$WORK/talked" >"$WORK/commanded"
talk &
talking=$!
commands &
commanding=$!
for ((round = 1; round <= rounds; round++)); do
	talked=$(number talked) commanded=$(number commanded)
	wait_for 30 "round $round: events are recorded" both_went_on
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	start alpha
done
: >"$WORK/enough"
wait "$talking" || fail "a stream of events ended: $(cat "$WORK/talk.err")"
wait "$commanding" || fail "a command was refused: $(cat "$WORK/insist.err")"

total=$(($(number talked) + 101 * $(number commanded)))
say "$rounds times killed, $total events recorded"
field_is alpha own_size "$total" || fail "$(field alpha own_size) entries, not $total"
wait_for 60 "all is signed" field_is alpha published_size "$total"
wait_for 60 "the authority holds all" field_is authority entries "$total"
for node in alpha authority; do
	serials "$node" | sort >"$WORK/held"
	[ "$(wc -l <"$WORK/held")" = "$total" ] || fail "$node: $(wc -l <"$WORK/held") events"
	[ "$(uniq <"$WORK/held" | wc -l)" = "$total" ] ||
		fail "$node holds events twice: $(uniq -d <"$WORK/held" | head -n 3)"
done
check_all
