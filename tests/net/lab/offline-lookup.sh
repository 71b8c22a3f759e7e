#!/usr/bin/env bash
# A workshop whose line has failed does not present an outdated history as complete.
# area: lab
# cost: light
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/offline_lookup.py
