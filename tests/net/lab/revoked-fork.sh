#!/usr/bin/env bash
# A fork of a revoked member's log takes nothing from its past.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/revoked_fork.py
