#!/bin/sh
# Runs make with one line of progress in place of a line for each file. All other output, such as
# warnings and errors, is shown. With V=1, make prints its commands instead.
# usage: build.sh MAKE ARGUMENT...
[ -z "${V:-}" ] || exec "$@"
step='^  [A-Z]+ +[^ ]+$'
total=$("$@" --dry-run 2>/dev/null | grep -c "^printf '  %-5s %s")
[ -t 1 ] && terminal=1 || terminal=

# The exit status of make is the last line that the filter reads. mawk needs an option to read a
# pipe line by line.
awk='awk'
! awk -W version 2>&1 </dev/null | grep -q mawk || awk='awk -W interactive'
# shellcheck disable=SC2016  # The dollars are those of awk.
{ "$@" 2>&1; echo "$?"; } | $awk -v step="$step" -v total="$total" -v terminal="$terminal" '
	function show(text) {
		printf "%s%s", terminal ? "\r\033[K" : "", text
		fflush()
	}
	BEGIN { if (total > 0 && !terminal) show("Building " total " files\n") }
	held != "" { show(held "\n"); held = "" }
	/^[0-9]+$/ { held = $0; next }
	$0 !~ step { show($0 "\n"); next }
	terminal { done++; show("Building: " done "/" (done > total ? done : total)) }
	END {
		if (done) show(held == "0" ? "Built " done " files\n" : "")
		exit held == "" ? 1 : held
	}'
