#!/usr/bin/env bash
# A workshop retires without losing events, stock or households, even for later hubs.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/close_workshop.py
