#!/bin/bash
# Every network test must state a valid area and cost, and be in the directory of that area.
# Otherwise tests/pick.py would omit the test, or run it with the wrong build. All tests also have
# the same opening line.
# usage: areas.sh [ROOT]
here=$(cd "$(dirname "$0")" && pwd)
. "$(dirname "$0")/lib.sh"

table=tests/areas.tsv
[ -f $table ] || { tell $table "the list of areas is missing"; exit 1; }
areas=$(grep -v '^#' $table | cut -f 1)
# The only scripts below tests/net that are not tests
helpers='^tests/net/(lib|api_lib)\.sh$'
# shellcheck disable=SC2016  # the line is compared as it is
opening='. "$(dirname "$0")/../begin.bash"'
network_cost='^(light|heavy|waiting|long)( quick| short)?( sanitized)?( split)?$'
program_cost='^/\* cost: (light|heavy|waiting|long)( short)?( unsanitized)? \*/$'

# header KEY TEST: prints the value of that line, if it is unique and in the opening comment
header() {
	[ "$(grep -c "^# $1:" "$2")" != 1 ] || sed -n "/^#/!q; s/^# $1: //p" "$2"
}

while read -r test; do
	area=$(header area "$test")
	if [ -z "$area" ]; then
		tell "$test" "the opening comment needs one line '# area: NAME'"
	elif ! grep -qxF -- "$area" <<<"$areas"; then
		tell "$test" "$table has no area $area"
	elif [ "${test%/*}" != "tests/net/$area" ]; then
		tell "$test" "move it to tests/net/$area/, or correct its area"
	fi
	[[ $(header cost "$test") =~ $network_cost ]] ||
		tell "$test" "the opening comment needs one line '# cost:' that matches $network_cost"
	[ "$(grep -vm 1 '^#' "$test")" = "$opening" ] ||
		tell "$test" "the first command must be: $opening"
	[[ ${test##*/} =~ ^[a-z][a-z0-9-]*\.sh$ && ! ${test##*/} =~ ^t[0-9] ]] ||
		tell "$test" "name it after its behaviour, in lower case and without a number"
done < <(files_named '*.sh' | grep '^tests/net/' | grep -vE "$helpers")

while IFS=: read -r file line text; do
	[[ $text =~ $program_cost ]] || tell "$file:$line" "the cost must match $program_cost"
done < <(grep -snH '^[/* ]*cost:' tests/{unit/*/*,sim}/test_*.c)
"$here/gaps.py" || told=1
verdict
