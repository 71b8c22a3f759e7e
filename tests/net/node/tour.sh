#!/usr/bin/env bash
# The commands of doc/tour.md work, and the French page has the same ones.
# area: node
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

# Prints each command on one line, without the first block, which builds the programs.
commands() {
	awk '/^```sh$/ { inside = ++block; next } /^```$/ { inside = 0 } inside > 1' "$1" |
		sed -e ':more' -e '/\\$/ { N; s/\\\n//; b more }'
}
diff <(commands doc/tour.md) <(commands doc/fr/tour.md) || fail "the two pages differ"
next_port
mapfile -t steps < <(commands doc/tour.md | sed "s/:7501/:$PORT/")
((${#steps[@]} > 15)) || fail "only ${#steps[@]} commands were found"

unset -f trac
cd "$WORK"
PATH=$BIN:$PATH
for step in "${steps[@]}"; do
	# a reader needs a moment before the next command
	if [[ $step =~ ^tracd\ --home\ ([^ ]*)\ \&$ ]]; then
		eval "$step"
		PIDS+=($!)
		wait_for 30 "$step" trac --home "${BASH_REMATCH[1]}" status
	elif [[ $step = *'pont show'* ]]; then
		wait_for 30 "$step" eval "$step"
	else
		eval "$step" </dev/null >"$WORK/out" 2>&1 || fail "$step: $(cat "$WORK/out")"
	fi
done
