#!/usr/bin/env bash
# A workshop that does not answer is retired only on confirmation, and then shown as closed.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/close_silent.py
