#!/usr/bin/env bash
# A workshop whose line has failed does not present an outdated history as complete.
# area: lab
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/offline_lookup.py
