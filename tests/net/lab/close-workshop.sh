#!/usr/bin/env bash
# A workshop retires without losing events, stock or households, even for later hubs.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/close_workshop.py
