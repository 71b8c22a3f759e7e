#!/usr/bin/env bash
# The papers that a data-protection officer asks for are filled with what the node knows.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
for hub in lille metz; do
	make_node hub $hub --title "Hub <$hub>"
done
make_node workshop alpha --title 'Atelier Garonne' --commune 31555 --structure 73282932000074
start alpha
knows() { [ "$(trac alpha members --json | grep -c '"name"')" = 4 ]; }
wait_for 20 "alpha knows the members" knows

paper_has() { grep -qF -- "$1" "$WORK/$paper" || fail "$paper does not say \"$1\""; }
for paper in $(trac alpha privacy | cut -d' ' -f1); do
	trac alpha privacy "$paper" -o "$WORK/$paper"
	paper_has 'Atelier Garonne'
	paper_has 'fne.example'
	paper_has '<li>Hub &lt;lille&gt;</li>'
	paper_has '<mark>'
	grep -n '[{}]' "$WORK/$paper" | grep -v ' { .* }$' && fail "$paper has a word that is not filled"
done
paper=register
paper_has '73282932000074'
paper_has 'opérateur, transporteur'
paper_has '<td>effacement</td>'
paper_has 'Ces totaux ne sont pas toujours anonymes'
paper=agreement
paper_has 'ne pas chercher à en déduire la situation'
paper_has 'peuvent en déduire la situation'
paper_has '<td>Authority</td>'
paper_has 'Notice pour les salariés'
trac alpha privacy nonsense 2>"$WORK/out" && fail "there is no such paper"
grep -q 'incident, register or agreement' "$WORK/out" || fail "$(cat "$WORK/out")"
