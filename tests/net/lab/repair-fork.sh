#!/usr/bin/env bash
# After the documented repair of a fork, all nodes count the chosen history and verify it.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/repair_fork.py
