#!/usr/bin/env bash
# Stops a demo's processes and deletes its directory.
# usage: stop.sh [DIR]    by default, the demo that KEEP=1 has left running; with DIR, silently
set -euo pipefail
directory=${1:-${TMPDIR:-/tmp}/tracd-demo-$UID}

# is_running PID TEXT: true if its command line contains the text, because pids are reused
is_running() { grep -qsaF -- "$2" "/proc/$1/cmdline"; }
# has_processes SESSIONS: true if one of those sessions has a process that is not a zombie
has_processes() { [[ $(ps -o state= --sid "$1") = *[A-Y]* ]]; }

if [ -L "$directory" ] || [ ! -O "$directory" ]; then
	[ $# -gt 0 ] || echo "No demo is running for the user $(id -un)."
	exit 0
fi

# A demo that is still starting stops its own processes.
if [ $# -eq 0 ] && script=$(cat "$directory/starting" 2>/dev/null) &&
	is_running "$script" demo/run.sh; then
	kill "$script"
	while is_running "$script" demo/run.sh; do sleep 0.1; done
fi

# Each server leads a session, which also contains its children.
sessions=()
for file in "$directory"/*/pid; do
	pid=$(cat "$file" 2>/dev/null) || continue
	! is_running "$pid" "$directory" || sessions+=("$pid")
done
if [ ${#sessions[@]} -gt 0 ]; then
	kill -KILL -- "${sessions[@]/#/-}" 2>/dev/null || true
	while has_processes "${sessions[*]}"; do sleep 0.1; done
fi
rm -rf "$directory"
[ $# -gt 0 ] || echo "The demo is stopped, and its files are deleted."
