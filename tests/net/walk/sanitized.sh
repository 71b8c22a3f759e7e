#!/usr/bin/env bash
# One random walk through the application, the commands and the API gives no sanitizer's report.
# area: walk
# cost: heavy sanitized
. "$(dirname "$0")/../begin.bash"
installed node pdftotext || { say "missing: node or pdftotext"; exit 0; }
TZ=Europe/Paris PYTHONDONTWRITEBYTECODE=1 tests/world/walk/walk.py 6:7 --only devices
