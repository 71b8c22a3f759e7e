#!/usr/bin/env bash
# A fork of a revoked member's log takes nothing from its past, and released nodes stay connected.
# area: lab
# cost: waiting
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/revoked_fork.py
