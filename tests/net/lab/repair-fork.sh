#!/usr/bin/env bash
# After the documented repair of a fork, all nodes count the chosen history and verify it.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/repair_fork.py
