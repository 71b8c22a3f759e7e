#!/bin/bash
# A test must not redefine a function of tests/net/lib.sh. The reader would expect the documented
# helper, and the other helpers would call the test's version.
# usage: redefined.sh [ROOT]
. "$(dirname "$0")/lib.sh"

lib=tests/net/lib.sh
helpers=$(sed -En 's/^([a-z0-9_]+)\(\).*/\1/p' $lib | paste -sd '|')
[ "$helpers" ] || { tell $lib "no function found"; exit 1; }
definition="^\s*(function\s+($helpers)\b|($helpers)\s*\(\))"

# Lists the network tests, the files that they source, and the other scripts that source lib.sh.
list_users() {
	files_named '*.sh' '*.bash' | xargs grep -lE "^\s*(\.|source) .*$lib"
	files_named '*.sh' '*.bash' | grep '^tests/net/' | grep -vxF $lib
}

while IFS=: read -r file line text; do
	name=${text#*function[[:space:]]}
	name=${name//[^a-z0-9_]/}
	tell "$file:$line" "$name() is a helper of $lib: use it, or choose another name"
done < <(list_users | sort -u | xargs -r grep -nHoE "$definition")
verdict
