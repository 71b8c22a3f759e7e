#!/usr/bin/env bash
# Who looks after data protection takes a name out with a browser: what would change is shown first.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
trac alpha record --quiet --no-names received serial=5CG8WEB001 maker=HP origin=external \
	donor_type=company device_type=laptop lot=Kowalczyk
trac alpha note 5CG8WEB001 "rendu par Kowalczyk" >/dev/null
wait_for 20 "the authority has it" knows_all authority alpha

enter_web alpha
page() { curl -sL -b "$WORK/jar" "$@" >"$WORK/page"; }
sees() { grep -q -- "$1" "$WORK/page" || fail "not on the page: $1: $(cat "$WORK/page")"; }

say "the page of data protection leads there, and shows what would change"
page "$site/privacy"
sees 'href="/privacy/erase"'
page "$site/privacy/erase"
form=$(sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' "$WORK/page" | head -n 1)
page -d "form=$form&name=kowalczyk" "$site/privacy/erase"
sees 'Kowalczyk.* will be replaced by x-'
sees "cannot be undone"
grep -rqsa Kowalczyk "$WORK/alpha/store" || fail "it went without a question"

say "one click takes it out"
page -d "form=$form&name=kowalczyk&yes=1" "$site/privacy/erase"
sees "has been erased from the events"
silent() { ! grep -rqsia Kowalczyk "$WORK"/{alpha,authority}; }
wait_for 60 "no file has the name" silent
page -d "form=$form&name=kowalczyk" "$site/privacy/erase"
sees "no event of this node contains"
check_all
