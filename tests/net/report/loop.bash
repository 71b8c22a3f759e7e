# shellcheck shell=bash
# Replays a scenario of tests/loops in Chromium. Commands only create the nodes and move their clocks.
need_built loops/loop

# browse NAME SCRIPT: runs a script of tests/web/loops at the app of that node
browse() {
	local web
	rm -f "$WORK/address"
	# shellcheck disable=SC2086  # the clock is a command with its arguments
	XDG_RUNTIME_DIR=$WORK/$1 XDG_STATE_HOME=$WORK/$1 ${CLOCK[$1]:-} \
		"$BIN/trac" --home "$WORK/$1" web --no-browser --json >"$WORK/address" &
	web=$!
	PIDS+=("$web")
	wait_for 10 "an address" test -s "$WORK/address"
	ADDRESS=$(sed 's/.*"address": "//; s/".*//' "$WORK/address") MEMBER=$1 TMPDIR=$WORK/data \
		node "tests/web/loops/$2.mjs" || fail "$2 at $1"
	kill "$web"
}

# replay FILE.loop: the members take their turns in the order of the file
replay() {
	local name role commune workshops=()
	can_browse || return 0
	mkdir "$WORK/data"
	"$BUILD/loops/loop" generate "$1" "$WORK/data"
	NPM=$NPM node tests/web/browser.mjs >"$WORK/browser" &
	PIDS+=($!)

	make_authority
	while IFS=$'\t' read -r name role commune _; do
		if [ "$role" = hub ]; then
			next_port
			make_node hub "$name" --commune "$commune" \
				--listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
			HUB=$name
		else
			make_node workshop "$name" --commune "$commune"
			workshops+=("$name")
		fi
	done <"$WORK/data/members.tsv"
	start "$HUB"
	for name in "${workshops[@]}"; do start_before_report "$name"; done

	wait_for 20 "a browser" test -s "$WORK/browser"
	BROWSER=$(cat "$WORK/browser")
	export BROWSER NPM HUB LOOP=$1 ROOMS=
	for name in "${workshops[@]}"; do
		! grep -q transfer_received "$WORK/data/$name.jsonl" ||
			wait_for 60 "$name has the logs of the others" knows_all "$name" "${workshops[@]}"
		browse "$name" record
	done
	report_households "$HUB" "${workshops[@]}"

	for name in "$HUB" $(sed -n 's/^expect trac node=\([^ ]*\) report .*/\1/p' "$1" | sort -u); do
		browse "$name" compare
	done
	"$BUILD/loops/loop" expect "$1" "$BIN/trac" "$WORK" "$HUB" >"$WORK/expected" ||
		fail "$1: $(grep DIFFERENT "$WORK/expected")"
	check_all
}
