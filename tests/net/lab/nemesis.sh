#!/usr/bin/env bash
# The laws hold under partitions, kills, restores, wrong clocks, forks and changes of members.
# usage: nemesis.sh [SEED SECONDS HUBS]
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/nemesis.py "${1:-1}" "${2:-60}" "${3:-2}"
