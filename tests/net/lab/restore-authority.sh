#!/usr/bin/env bash
# A restored authority learns its members from any of them, and never forks the member log.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/restore_authority.py
