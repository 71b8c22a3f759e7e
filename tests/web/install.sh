#!/usr/bin/env bash
# Installs the npm packages of the browser tests in a directory, unless they are already there.
# usage: install.sh DIRECTORY
set -euo pipefail
version=$(node --version)
[ "${version:1:2}" -ge 26 ] || { echo "the browser tests need Node.js 26, not $version" >&2; exit 1; }
mkdir -p "$1"
exec 9>"$1.lock"
flock 9
[ -d "$1/node_modules/playwright-core" ] ||
	npm install --silent --no-save --no-audit --no-fund --prefix "$1" \
		axe-core@4.14.2 playwright-core@1.66.1
