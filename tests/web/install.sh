#!/usr/bin/env bash
# Installs the npm packages of the browser tests in a directory, unless they are already there.
# Later versions of playwright-core do not run on the Node.js 18 of Debian 12.
# usage: install.sh DIRECTORY
set -euo pipefail
mkdir -p "$1"
exec 9>"$1.lock"
flock 9
[ -d "$1/node_modules/playwright-core" ] ||
	npm install --silent --no-save --no-audit --no-fund --prefix "$1" \
		axe-core@4.14.1 playwright-core@1.61.1
