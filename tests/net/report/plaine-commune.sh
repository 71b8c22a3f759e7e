#!/usr/bin/env bash
# The loop of Plaine Commune gives its figures when it is recorded in the browser.
# area: report
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/report/loop.bash

replay tests/loops/d-plaine-commune.loop
