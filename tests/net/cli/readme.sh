#!/usr/bin/env bash
# The README's example prints what the README shows, in both languages.
# area: cli
# cost: light quick
. "$(dirname "$0")/../begin.bash"
PATH=$BIN:$PATH

make_authority
start_hubs hub
for name in atelier-a atelier-b; do
	make_node workshop $name --commune 31555
	start $name
done

# matches EXAMPLE: runs its command at a terminal, on the node that its prompt names. In a README,
# "..." stands for the last lines.
matches() {
	local command expected shown
	command=$(<"$1.command") expected=$(<"$1.output")
	local -x TRAC_HOME=$WORK/${command%%\$*}
	tests/net/cli/terminal.py -- sh -c "${command#*\$ }" >"$1.shown" || return
	shown=$(<"$1.shown")
	[[ $shown = "$expected" || ($expected = *... && $shown = "${expected%...}"*) ]]
}

# run_examples PAGE: runs the commands of the page's console blocks, in order
run_examples() {
	local directory file example
	directory=$(mktemp -d "$WORK/examples-XXX")
	# shellcheck disable=SC2016  # fences of Markdown
	sed -n '/^```console$/,/^```$/{//!p}' "$1" | awk -v directory="$directory" '
		/^[a-z-]+\$ / {
			example = sprintf("%s/%02d", directory, ++n)
			print >(example ".command")
			printf "" >(example ".output")
			next
		}
		{ print >(example ".output") }'
	for file in "$directory"/*.command; do
		example=${file%.command}
		say "$(<"$file")"
		# Only the other nodes wait for gossip. Recording again would add an event.
		if [[ $(<"$file") = atelier-a* ]]; then
			matches "$example"
		else
			(wait_for 30 "the output matches" matches "$example")
		fi || fail "$1 shows something else: $(diff "$example".{output,shown})"
	done
}
run_examples README.md
LANGUAGE=fr LC_ALL='' LANG=C.UTF-8 run_examples doc/fr/README.md
