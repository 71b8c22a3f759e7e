#!/usr/bin/env bash
# A device's page has the maker and the model of its arrival, and the wipe before a repair. The
# pages show a new workshop as new, a renamed one by its new name, and a closed one as closed.
# area: pages
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

START_HUB=start_public_hub network lac pont
wait_for 30 "lac knows the pages of the hub" knows_pages lac
page() { visit --fail "$PAGES/$1?lang=en"; }
record() { exits 0 trac lac record "$1" 5CG8301XYZ "${@:2}"; }
record received type=laptop maker=HP 'model=EliteBook 840' date=2026-03-02
record wiped date=2026-03-03
record refurbished date=2026-03-04
record given public=low_income date=2026-03-05
record returned reason=after_sales date=2026-04-01
label=$(trac lac label 5CG8301XYZ --json | jq -r .value)
record handed_back
settle
says 'HP EliteBook 840' page "d/$label"
says 'No previous data' page "d/$label"

say "a workshop that has just been admitted is not silent"
exits 0 page ''
! grep 'no record so far' "$WORK/out" || fail "a new workshop is called silent"

say "a new name, and then the end"
exits 0 trac lac config set title 'Atelier du Lac'
exits 0 trac lac reload
wait_for 60 "the directory has the name" prints 'Atelier du Lac' page workshops
wait_for 90 "the device's page has it too" prints 'Atelier du Lac' page "d/$label"
retire lac
wait_for 90 "the page says that it has closed" prints 'The workshop has closed' page "d/$label"
