#!/usr/bin/env bash
# The loop of the Banque du Numérique gives its figures when it is recorded in the browser.
# area: report
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/report/loop.bash

replay tests/loops/f-banque-du-numerique.loop
