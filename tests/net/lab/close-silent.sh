#!/usr/bin/env bash
# A workshop that does not answer is retired only on confirmation, and then shown as closed.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/close_silent.py
