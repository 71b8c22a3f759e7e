#!/usr/bin/env bash
# Commands accept the words that other commands use, and advice uses the words of the help.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8WORD01
receive alpha 5CG8WORD02
says Undone trac alpha undo --yes 5CG8WORD02
refused 64 "specify what to undo" trac alpha undo --yes
diff <(trac alpha indicators I01 --by workshop --csv) \
	<(trac alpha indicators I01 --by structure --csv) ||
	fail "--by workshop differs from --by structure"
refused 65 "repaired, refurbished," trac alpha record nonsense 5CG8WORD01
for command in log peers; do says "time zone Europe/Paris" trac alpha $command; done
check_all
