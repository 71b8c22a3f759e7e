#!/usr/bin/env bash
# The papers that a data-protection officer asks for are filled with what the node knows.
# area: privacy
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

make_authority
for hub in lille metz; do
	make_node hub $hub --title "Hub <$hub>"
done
make_node workshop alpha --title 'Atelier Garonne' --commune 31555 --structure 73282932000074
start alpha
knows() { [ "$(trac alpha members --json | grep -c '"name"')" = 4 ]; }
wait_for 20 "alpha knows the members" knows

says() { grep -qF -- "$1" "$WORK/$paper" || fail "$paper does not say \"$1\""; }
for paper in $(trac alpha privacy | cut -d' ' -f1); do
	trac alpha privacy "$paper" -o "$WORK/$paper"
	says 'Atelier Garonne'
	says 'fne.example'
	says '<li>Hub &lt;lille&gt;</li>'
	says '<mark>'
	grep -n '[{}]' "$WORK/$paper" | grep -v ' { .* }$' && fail "$paper has a word that is not filled"
done
paper=register
says '73282932000074'
says 'opérateur, transporteur'
says '<td>effacement</td>'
says 'Ces totaux ne sont pas toujours anonymes'
paper=agreement
says 'ne pas chercher à en déduire la situation'
says 'peuvent en déduire la situation'
says '<td>Authority</td>'
says 'Notice pour les salariés'
trac alpha privacy nonsense 2>"$WORK/out" && fail "there is no such paper"
grep -q 'incident, register or agreement' "$WORK/out" || fail "$(cat "$WORK/out")"
