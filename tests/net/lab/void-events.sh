#!/usr/bin/env bash
# A void event proves nothing and blocks no certificate, but a void failed wipe still counts.
# area: lab
# cost: light
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/void_events.py
