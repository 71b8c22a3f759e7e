#!/usr/bin/env bash
# Random walks through the application break no law, and reach every action.
# usage: laws.sh PART | FIRST:END [OPTION...]    make sim-long runs 0:1000
# A part is a range of seeds, or the saved walks whose names begin with some letters.
# area: walk
# cost: heavy split
. "$(dirname "$0")/../begin.bash"
[ "${1:-}" != --list ] || { echo a-d e-o p-z 0:3 3:6; exit; }
for tool in node pdftotext; do
	installed $tool || { say "missing: $tool"; exit 0; }
done
export TZ=Europe/Paris PYTHONDONTWRITEBYTECODE=1
# A walk mostly waits for its hub, which rations its time, so several networks run at once.
# shellcheck disable=SC2086  # the letters are a part of the pattern
case $1 in
?-?) tests/world/walk/walk.py --jobs 3 tests/world/walk/found/[$1]*.walk ;;
*) tests/world/walk/walk.py --jobs 3 "$@" ;;
esac
