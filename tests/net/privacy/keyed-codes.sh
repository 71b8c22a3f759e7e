#!/usr/bin/env bash
# A member cannot test a guessed name against another member's code, because the same text has a
# different code at each workshop.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
codes=()
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
	trac $name record --quiet audited "serial=5CG8301$name" maker=HP decision=reuse lot=Guivarch
	wait_for 20 "the event of $name is published" shows authority "5CG8301$name"
	codes+=("$(trac authority show "5CG8301$name" --json | jq -er '.. | .lot? // empty')")
	[[ ${codes[-1]} = x-* ]] || fail "$name has published no code: ${codes[-1]}"
done
[ "${codes[0]}" != "${codes[1]}" ] || fail "both workshops have the code ${codes[0]}"
check_all
