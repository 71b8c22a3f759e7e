#!/usr/bin/env bash
# Runs a command in an unbuilt copy of the tree, on an awkward machine: the path has a space and an
# accent, the time zone is distant, and the proxy is a closed port.
# usage: awkward.sh COMMAND...
set -euo pipefail
cd "$(dirname "$0")/.."
top=$(mktemp -d)
trap 'rm -rf "$top"' EXIT
mkdir -p "$top/Mes données/tracd"
tar -c --exclude=./build . | tar -x -C "$top/Mes données/tracd"
[ ! -d ../shared ] || ln -s "$(realpath ../shared)" "$top/Mes données"
cd "$top/Mes données/tracd"
unset no_proxy NO_PROXY
TZ=Pacific/Tahiti http_proxy=http://127.0.0.1:9 https_proxy=http://127.0.0.1:9 "$@"
