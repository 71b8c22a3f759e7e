#!/usr/bin/env bash
# Soak test: kills, a full disk and failing writes at the same time, while three
# workshops record events and follow the advice of trac after errors. In the end
# every node must have each event exactly once.
# usage: run.sh BUILD [MINUTES]      default: 20 minutes; SEED sets the random sequence
set -euo pipefail
cd "$(dirname "$0")/../.."
BUILD=$1
minutes=${2:-20}
. tests/net/lib.sh
need_built soak/faulty.so

RANDOM=${SEED:-$$}
FAULTY_SO=$PWD/$BUILD/soak/faulty.so
SHOPS=(killed tight faulty)
NODES=(authority lille "${SHOPS[@]}")
nap() { read -rt "$1" <> <(:) || true; }
over() { [ -e "$WORK/over" ]; }

# keep NAME: restarts tracd whenever it exits, like systemd
keep() {
	local name=$1 preload='' status
	[ "$name" != faulty ] || preload=$FAULTY_SO
	until over; do
		LD_PRELOAD=$preload FAULTY_WHILE=$WORK/faults "$BIN/tracd" --home "$WORK/$name" \
			2>>"$WORK/$name/../$name.log" &
		echo $! >"$WORK/$name.pid"
		status=0
		wait $! 2>/dev/null || status=$?
		echo "$status" >>"$WORK/$name.ends"
		[ "$status" != 78 ] || return 1
		nap 0.3
	done
}

# lines PREFIX FROM TO: prints events for devices PREFIX0000001 ...
lines() {
	seq -f "{'kind':'stocked','serial':'$1%07.0f','maker':'HP','place':'shop'}" "$2" "$3" |
		tr "'" '"'
}

# write NAME: records batches of events; after an error repeats the command as trac advises
write() {
	local name=$1 next=1 count from rounds=0
	until [ -e "$WORK/enough" ]; do
		count=$((1 + RANDOM % 200)) from=()
		lines "${name^^}" "$next" $((next + count - 1)) >"$WORK/$name.lines"
		# shellcheck disable=SC2086
		until trac "$name" record --quiet - "${from[@]}" <"$WORK/$name.lines" 2>"$WORK/$name.err"; do
			cat "$WORK/$name.err" >>"$WORK/$name.refusals"
			read -ra from <<<"$(advice "$name" "${from[@]}")"
			nap 0.2
		done
		next=$((next + count)) rounds=$((rounds + 1))
		echo $((next - 1)) >"$WORK/$name.recorded"
		nap 0.1
	done
}
# advice NAME FROM...: prints the option that the error message suggests; if it
# suggests none, nothing was recorded, and the same options apply
advice() {
	grep -oE -e '--from [0-9]+(:[0-9a-f]{32})?' "$WORK/$1.err" | tail -n 1 | grep . || echo "${@:2}"
}

# causes one random fault
trouble() {
	local name=${NODES[RANDOM % ${#NODES[@]}]}
	case $((RANDOM % 8)) in
	0) fill ;;
	1 | 2) rm -f "$WORK/tight/ballast" ;;
	3) kill "$(cat "$WORK/$name.pid")" 2>/dev/null || true ;;
	*) kill -KILL "$(cat "$WORK/$name.pid")" 2>/dev/null || true ;;
	esac
}
# fills the small disk completely
fill() { head -c 2G /dev/zero >"$WORK/tight/ballast" 2>/dev/null || true; }

# holds NODE TOTAL: whether the node has that many entries
holds() { field_is "$1" entries "$2"; }

# serials NODE: prints the serials of all its entries
serials() {
	for shop in "${SHOPS[@]}"; do
		trac "$1" log export --quiet --log "$shop" "$WORK/tiles-$1-$shop"
		find "$WORK/tiles-$1-$shop" -path '*entries*' -type f \
			-exec grep -aohE '(KILLED|TIGHT|FAULTY)[0-9]{7}' {} +
	done
}

mkdir "$WORK/tight"
mount -t tmpfs -o size=1g,mode=700 none "$WORK/tight" || fail "a small disk needs root"
trap 'umount -l "$WORK/tight"; cleanup' EXIT
make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
for name in "${SHOPS[@]}"; do make_node workshop "$name" --commune 31555; done
stop authority

: >"$WORK/faults"
keepers=() writers=()
for name in "${NODES[@]}"; do
	keep "$name" &
	keepers+=($!)
done
for name in "${SHOPS[@]}"; do
	write "$name" &
	writers+=($!)
done
end=$((SECONDS + minutes * 60)) told=$SECONDS
while [ "$SECONDS" -lt "$end" ]; do
	nap "0.$((RANDOM % 9 + 1))"
	trouble
	if [ $((SECONDS - told)) -ge 60 ]; then
		told=$SECONDS
		say "$(((end - SECONDS + 59) / 60)) minutes left; recorded: $(cat "$WORK"/*.recorded | tr '\n' ' ')"
	fi
done

rm -f "$WORK/faults" "$WORK/tight/ballast"
: >"$WORK/enough"
wait "${writers[@]}" || fail "a writer ended"
total=0
for name in "${SHOPS[@]}"; do total=$((total + $(cat "$WORK/$name.recorded"))); done
say "$total events recorded; tracd ended $(cat "$WORK"/*.ends | wc -l) times, by exit code:" \
	"$(sort -n "$WORK"/*.ends | uniq -c | awk '{ printf "%s %s x, ", $2, $1 }')" \
	"and refused $(cat "$WORK"/*.refusals | wc -l) times"
for name in "${NODES[@]}"; do wait_for 300 "$name holds $total events" holds "$name" "$total"; done
: >"$WORK/over"
for name in "${NODES[@]}"; do kill "$(cat "$WORK/$name.pid")"; done
wait "${keepers[@]}" || fail "a node did not start again"
for name in "${NODES[@]}"; do
	serials "$name" | sort >"$WORK/held"
	[ "$(wc -l <"$WORK/held")" = "$total" ] || fail "$name holds $(wc -l <"$WORK/held") events"
	[ "$(uniq "$WORK/held" | wc -l)" = "$total" ] || fail "$name holds $(uniq -d "$WORK/held" | head -n 3) twice"
done
check_all
say "each of them is at each of ${#NODES[@]} nodes once"
