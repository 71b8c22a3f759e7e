#!/usr/bin/env bash
# A restored authority learns its members from any of them, and never forks the member log.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/restore_authority.py
