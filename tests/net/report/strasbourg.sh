#!/usr/bin/env bash
# The loop of Strasbourg is recorded in the browser, and gives the figures of its scenario.
# rooms: cli/report cli/web/page_report cli/requests
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/report/loop.bash
. tests/net/report/loop.bash

replay tests/loops/e-strasbourg.loop
