#!/usr/bin/env bash
# A void event proves nothing and blocks no certificate, but a void failed wipe still counts.
# area: lab
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/void_events.py
