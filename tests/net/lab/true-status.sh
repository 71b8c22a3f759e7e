#!/usr/bin/env bash
# A node says what is true of it after a restore, a sleep, a move, and weeks without a server.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/true_status.py
