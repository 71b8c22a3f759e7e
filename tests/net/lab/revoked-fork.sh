#!/usr/bin/env bash
# A fork of a revoked member's log takes nothing from its past.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/revoked_fork.py
