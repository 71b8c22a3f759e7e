# Completion of trac in fish. trac itself lists the candidates: see cli/terminal/complete.h.
function __trac_candidates
	set -l words (commandline -opc)
	set -l word (commandline -ct)
	set -e words[1]
	trac --complete $words "$word" 2>/dev/null
end
complete -c trac -n 'count (__trac_candidates) >/dev/null' -f -a '(__trac_candidates)'
