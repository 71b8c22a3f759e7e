# Completion of trac in fish: commands, inserted by make, and options, taken from trac's help.
function __trac_said
	string replace -r -- ' --home +[^ ]+' '' (string join -- ' ' (commandline -opc)) |
		string replace -ra -- '^[^ ]+| -[^ ]+' '' | string trim
end
function __trac_next
	set -l before (string replace -r '(.)$' '$1 ' -- (__trac_said))
	for verb in @VERBS@
		string match -q -- "$before*" $verb
		and string split -f 1 ' ' -- (string replace -- "$before" '' $verb)
	end
end
function __trac_options
	trac help (string split -n ' ' -- (__trac_said)) 2>/dev/null | string match -ar -- '--[a-z-]+'
end
complete -c trac -n 'count (__trac_next) >/dev/null' -f -a '(__trac_next)'
complete -c trac -n 'string match -q -- "-*" (commandline -ct)' -a '(__trac_options)'
