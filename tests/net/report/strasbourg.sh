#!/usr/bin/env bash
# The loop of Strasbourg gives its figures when it is recorded in the browser.
# area: report
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/report/loop.bash

replay tests/loops/e-strasbourg.loop
