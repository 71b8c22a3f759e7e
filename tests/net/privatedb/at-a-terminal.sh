#!/usr/bin/env bash
# A manager who answers a person's request at a terminal sees each question and each result.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
tests/net/privatedb/workshop.py events 0 1 | trac alpha record -q - &>/dev/null
name=$(tests/net/privatedb/workshop.py buyer 0)

say "the question goes to the terminal, and only the page to the pager or to a file"
for redirection in '' ">$WORK/page"; do
	rm -f "$WORK/page"
	TERM=xterm TRAC_PAGER="cat >$WORK/page" says 'Which name?' script -qec \
		"stty cols 100; '$BIN/trac' --home '$WORK/alpha' privacy person $redirection" \
		/dev/null <<<"$name"
	grep -q "^Personal data about $name" "$WORK/page" || fail "$(cat "$WORK/page")"
done

say "an erasure is confirmed even if no event had the name"
says 'has been erased' trac alpha erase --name "$name" --yes

say "a backup does not count a person who was removed"
exits 0 trac alpha people --add 'Anne Morvan'
exits 0 trac alpha people --add 'Omar Guivarch'
exits 0 trac alpha people --remove 'Anne Morvan'
says 'people: 1;' trac alpha backup "$WORK/saved"
