# shellcheck shell=bash
# Shared by the tests that run crashes.py. Source it after lib.sh.

export PYTHONDONTWRITEBYTECODE=1

# prepare_crashes NAME...: builds the preloaded library and creates workshops. All daemons are
# stopped afterwards, so that no peer can give back an event that a crash has lost.
prepare_crashes() {
	local name
	if ! build_preload "$WORK/crash_points.so" tests/net/privatedb/crash_points.c; then
		say "not possible: no compiler to build crash_points.c with"
		exit 0
	fi
	make_authority
	for name; do
		make_node workshop "$name" --commune 31555
		start "$name"
		stop "$name"
	done
	stop authority
}

# Prints the value of LD_PRELOAD.
crash_preload() {
	echo "$WORK/crash_points.so"
}

# crashes NAME COUNT [OPTION...]
crashes() {
	tests/net/privatedb/crashes.py "$BIN" "$WORK/$1" "$(crash_preload)" "${@:2}" \
		--seed "${SEED:-1}"
}
