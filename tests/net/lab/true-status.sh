#!/usr/bin/env bash
# A node says what is true of it after a restore, a sleep, a move, and weeks without a server.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/true_status.py
