# Completion of trac in bash. trac itself lists the candidates: see cli/terminal/complete.h.
_trac() {
	local words=() word i
	# Bash splits FIELD=VALUE into three words, and replaces only the part after the sign.
	for ((i = 1; i <= COMP_CWORD; i++)); do
		word=${COMP_WORDS[i]}
		if ((i > 1)) && [[ $word = = || (${COMP_WORDS[i - 1]} = = && $word) ]]; then
			words[-1]+=$word
		else
			words+=("$word")
		fi
	done
	mapfile -t COMPREPLY < <(trac --complete "${words[@]}" 2>/dev/null)
	[[ ${words[-1]} != *=* || $COMP_WORDBREAKS != *=* ]] || COMPREPLY=("${COMPREPLY[@]#*=}")
	[[ ${COMPREPLY[0]:-} != *= ]] || compopt -o nospace 2>/dev/null
	return 0
}
complete -o default -F _trac trac
