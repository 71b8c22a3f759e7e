#!/usr/bin/env bash
# trac join tries every address of a name, and works behind a firewall that allows only port 443 if
# the server is set up as doc/network.md describes.
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/join_firewall.py
