#!/bin/sh
# Runs trac, and adds the option --confirm to a command that records. confirming() in
# tests/net/lib.sh fills in the two placeholders.
previous='' has_command=''
for word; do
	shift
	set -- "$@" "$word"
	case $has_command:$previous:$word in
	:--home:* | :--lang:* | :*:-*) ;;
	:*:record | :*:import) set -- "$@" --confirm '@CODES@' && has_command=1 ;;
	*) has_command=1 ;;
	esac
	previous=$word
done
exec '@TRAC@' "$@"
