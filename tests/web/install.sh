#!/usr/bin/env bash
# Installs the npm packages of the browser tests and of make lint in a directory, unless they are
# already there.
# usage: install.sh DIRECTORY
set -euo pipefail
version=$(node --version)
[ "${version:1:2}" -ge 26 ] || { echo "the tests need Node.js 26, not $version" >&2; exit 1; }
mkdir -p "$1"
exec 9>"$1.lock"
flock 9
packages=(@eslint/js@10.0.1 axe-core@4.14.2 eslint@10.18.0 globals@17.16.0 playwright-core@1.66.1)
grep -qsxF "${packages[*]}" "$1/installed" && exit
npm install --silent --no-save --no-audit --no-fund --prefix "$1" "${packages[@]}"
echo "${packages[*]}" >"$1/installed"
