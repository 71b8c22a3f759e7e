# shellcheck shell=bash
# The steps of a story. The story defines journals(), which prints the logs of its nodes.
said=$(mktemp "$WORK/said-XXXXXX")

# step SENTENCE COMMAND...: runs a step and prints the sentence. Later steps
# depend on earlier ones, so the first failure ends the story and prints the
# output and the logs of the nodes.
step() {
	local sentence=$1 rc=0
	shift
	set +e
	(set -e; "$@") >"$said" 2>&1
	rc=$?
	set -e
	if [ "$rc" -ne 0 ]; then
		printf 'FAILED  %s\n' "$sentence"
		{ tail -n 20 "$said"; journals; } | sed 's/^/        /'
		exit 1
	fi
	printf 'ok      %s\n' "$sentence"
	sed -n 's/^note: /        /p' "$said"
}
journal() { echo "--- $1" && at "$1" journalctl --quiet --no-pager --lines 15 --unit 'tracd*'; }
