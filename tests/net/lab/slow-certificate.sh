#!/usr/bin/env bash
# A certificate for 300 devices is attested at 256 kbit/s, with 300 ms and 2 % loss.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/slow_certificate.py
