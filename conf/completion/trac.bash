# Completion of trac in bash: commands, inserted by make, and options, taken from trac's help.
_trac() {
	local verbs=(@VERBS@) word=${COMP_WORDS[COMP_CWORD]} said='' verb rest i
	for ((i = 1; i < COMP_CWORD; i++)); do
		case ${COMP_WORDS[i]} in
		--home) ((i++)) ;;
		-*) ;;
		*) said+="${COMP_WORDS[i]} " ;;
		esac
	done
	COMPREPLY=()
	if [[ $word == -* ]]; then
		# shellcheck disable=SC2086,SC2207  # words without spaces
		COMPREPLY=($(compgen -W "$(trac help $said 2>/dev/null | grep -o -e '--[a-z-]*')" -- "$word"))
		return
	fi
	for verb in "${verbs[@]}"; do
		rest=${verb#"$said"}
		[[ $verb != "$said$word"* ]] || COMPREPLY+=("${rest%% *}")
	done
}
complete -o default -F _trac trac
