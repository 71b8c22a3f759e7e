#!/usr/bin/env bash
# A certificate for 300 devices is attested at 256 kbit/s, with 300 ms and 2 % loss.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/slow_certificate.py
