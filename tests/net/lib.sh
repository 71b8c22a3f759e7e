# shellcheck shell=bash
# Runs real daemons on one machine: one folder for all, a home for each node,
# ports below the ephemeral range. Tests wait for a state with wait_for, never for
# a fixed time. Source this file after setting BUILD. On exit every started
# process is ended by its pid.
#
# To find a place where a test fails to wait, suspend its tracd-net processes for most of each
# second (kill -STOP, then kill -CONT). Then do the same to tracd, trac and the test's shell. A
# correct test still passes. In trac status, "links" includes connections whose hello message has
# not arrived; "nodes" does not.

. tests/environment.bash

BUILD=${BUILD:-build}
BIN=$(cd "$BUILD/bin" && pwd)
WORK=$(mktemp -d "${TMPDIR:-/tmp}/trac-XXXXXX")
# Tests write $BIN into command lines without quotes, so a link replaces a path that needs them.
if [[ $BIN = *[!A-Za-z0-9/._-]* ]]; then
	ln -s "${BIN%/bin}" "$WORK/.build"
	BIN=$WORK/.build/bin
fi
# shellcheck disable=SC2034 # for tests that change $BIN
TODAY=$BIN
# The test's processes inherit this lock, including detached ones, for which the shell cannot wait.
exec {IN_USE}>"$WORK/.in-use"
flock "$IN_USE"
KEEP=${KEEP:-}
TEST_ARGUMENTS=("$@")
NETWORK=${NETWORK:-fne.example}
PIDS=()
declare -A IS_NEW=() CLOCK=()
PORT=
exec {SILENT}<> <(:)   # nothing ever comes from it, so reading it is a pause without a process
export LC_ALL=C.UTF-8
export ASAN_OPTIONS=${ASAN_OPTIONS:-}
# The headless shell is Chromium without its user interface, which costs more than most pages.
export CHROMIUM=/usr/bin/chromium-headless-shell
[ -x "$CHROMIUM" ] || CHROMIUM=/usr/bin/chromium
# Chromium's sandbox needs an ordinary user who may create user namespaces, which a chroot forbids.
export CHROMIUM_SANDBOX=
{ [ "$UID" -ne 0 ] && unshare -r true 2>/dev/null; } || CHROMIUM_SANDBOX=--no-sandbox
unset TRAC_HOME NOTIFY_SOCKET

say() { printf '%s\n' "$*"; }
fail() {
	say "FAILED: $*" >&2
	for log in "$WORK"/*/tracd.log; do
		[ -s "$log" ] && { say "--- $log" >&2; tail -n 15 "$log" >&2; }
	done
	exit 1
}

# is_ours PID: true for a child of this shell, and for a process whose command names $WORK. The pid
# of a process that has ended may belong to another test by now.
is_ours() {
	local stat parent
	read -r stat 2>/dev/null <"/proc/$1/stat" || return 1
	read -r _ parent _ <<<"${stat##*) }"
	[ "$parent" = "$BASHPID" ] || grep -qsF "$WORK" "/proc/$1/cmdline"
}
has_exited() { ! is_ours "$1"; }
stop_all() {
	local pid
	for pid in "${PIDS[@]}"; do ! is_ours "$pid" || kill "$pid" 2>/dev/null || true; done
	for pid in "${PIDS[@]}"; do wait "$pid" 2>/dev/null || true; done
}

cleanup() {
	local status=$?
	if [ -n "$KEEP" ] && [ "$status" -eq 0 ]; then
		return
	fi
	stop_all
	[[ $status = 0 || $status = 130 ]] || return 0   # after a failure the folder is kept
	# A daemon that Node.js has started is no child of this shell, and does not hold the lock.
	for pid in "${PIDS[@]}"; do wait_for 30 "process $pid ends" has_exited "$pid"; done
	exec {IN_USE}>&-
	flock -w 30 "$WORK/.in-use" true || say "note: a process of this test is still running"
	rm -rf "$WORK"
	return 0
}
trap cleanup EXIT
trap 'exit 130' INT

# need_built PROGRAM...: fails the test unless make finds these paths below $BUILD up to date. Plain
# make does not build them, and a test must not: other tests may be running them. The targets that
# build everything before they run tests set ALL_BUILT, which saves this check.
need_built() {
	local options=() remedy="make ${*/#/$BUILD/}"
	[ -z "${ALL_BUILT:-}" ] || return 0
	[ "$BUILD" = build ] || remedy="$remedy BUILD=$BUILD"
	case $BUILD in
	*/san) options=(SANITIZE=address) remedy="make sanitized" ;;
	*/coverage) remedy="make coverage" ;;
	esac
	with_real_clock env -u MAKEFLAGS make -rqs BUILD="$BUILD" "${options[@]}" \
		"${@/#/$BUILD/}" || fail "missing or outdated in $BUILD: $*. Run: $remedy"
}
case $BUILD in */san | */coverage) need_built bin/{tracd,tracd-net,tracd-http,trac,trac-all} ;; esac

# wait_for SECONDS WHAT COMMAND...: repeats the command until it succeeds, at
# longer and longer intervals. The limit is at least 90 s: it only catches tests
# that hang, not a busy machine or a lost message that the next anti-entropy
# round, after 30 s, replaces.
wait_for() {
	local limit=$(($1 < 90 ? 90 : $1)) what=$2 end ms=50 nap
	shift 2
	end=$((SECONDS + limit))
	until "$@" >/dev/null 2>&1; do
		[ "$SECONDS" -lt "$end" ] || fail "not within $limit s: $what"
		printf -v nap '0.%03d' "$ms"
		read -rt "$nap" -u "$SILENT" || true
		ms=$((ms < 750 ? ms * 5 / 4 : ms))
	done
}

# lock_ports BLOCK [OPTION]: reserves the hundred ports from BLOCK00 with flock. The lock is held
# while this test or one of its daemons lives.
lock_ports() {
	local claim=/tmp/trac-ports-$1
	[ -z "${PORTS_LOCK:-}" ] || exec {PORTS_LOCK}<&-
	[ -e "$claim" ] || (umask 022 && : >"$claim")
	exec {PORTS_LOCK}<"$claim"
	flock "${@:2}" "$PORTS_LOCK" && PORT=${1}00
}
claim_ports() {
	local block
	for block in {200..299}; do lock_ports "$block" --nonblock && return; done
	fail "ports 20000 to 29999 are all claimed"
}

# need_released: sets $RELEASED to the programs of the last release, for a test of a mixed network.
# Skips the rest of the test in a clone without the history, and fails it if the build fails.
need_released() {
	local status=0
	# shellcheck disable=SC2034
	RELEASED=$(with_real_clock tests/lib/released.sh) || status=$?
	[ "$status" != 1 ] || { say "missing: the released commit is not in this clone"; exit 0; }
	[ "$status" = 0 ] || fail "the released version does not build"
}

# open_stored NAME VERSION: stops all nodes, and unpacks a fixture of tests/stored into $WORK. Its
# nodes have fixed ports, for which the test may have to wait. Sets $VKEY and $JOIN.
open_stored() {
	stop_all
	tar -xpf "tests/stored/$1/$2.tar.xz" -C "$WORK" --recursive-unlink --no-same-owner \
		--warning=no-timestamp
	# shellcheck source=/dev/null
	lock_ports "$(. "$WORK/variables" && say $((PORT / 100)))"
	# shellcheck source=/dev/null
	. "$WORK/variables"
}
# stored_versions NAME: prints the versions that have made that fixture
stored_versions() { basename -s .tar.xz "tests/stored/$1"/*.tar.xz; }
# is_since RELEASE: true if $VERSION is that release or a later one
is_since() { awk "\$1 == \"$1\", 0" tests/stored/releases.tsv | grep -q "^${VERSION:?}\s"; }

# sets $PORT to the next port on which nothing listens
next_port() {
	[ "$PORT" ] || claim_ports
	PORT=$((PORT + 1))
	while (exec 3<>"/dev/tcp/127.0.0.1/$PORT") 2>/dev/null; do PORT=$((PORT + 1)); done
}

# shellcheck disable=SC2086  # the node's clock, if it has one, is a command of several words
trac() { ${CLOCK[$1]:-} "$BIN/trac" --home "$WORK/$1" "${@:2}"; }

# confirming CODE...: from now on, trac record and trac import confirm these contradictions. It is
# for a test about something else, whose events lack an arrival or conflict on purpose.
confirming() {
	local real folder=$WORK/.confirming IFS=,
	real=$(cd "$BUILD" && pwd)
	mkdir -p "$folder/bin"
	ln -sf "$real"/bin/* "$folder/bin"
	find "$real" -mindepth 1 -maxdepth 1 ! -name bin -exec ln -sf -t "$folder" {} +
	rm "$folder/bin/trac"
	sed "s|@TRAC@|$real/bin/trac|; s|@CODES@|$*|" tests/lib/confirming.sh >"$folder/bin/trac"
	chmod +x "$folder/bin/trac"
	# shellcheck disable=SC2034 # for tests that change $BIN
	BIN=$folder/bin TODAY=$folder/bin
}

# look NAME KEY: sets $SEEN to a number or boolean in `trac status --json`
look() {
	local all end=$'\n",}'
	all=$("$BIN/trac" --home "$WORK/$1" status --json) || true
	SEEN=
	[[ ! $all =~ \"$2\":\ *\"?([^$end]*) ]] || SEEN=${BASH_REMATCH[1]}
}
field() { look "$@"; printf '%s\n' "$SEEN"; }
field_is() { look "$1" "$2"; [ "$SEEN" = "$3" ]; }

# prints WORDS COMMAND...: whether that command prints them. wait_for would run <(...) only once.
prints() { grep -q -- "$1" <("${@:2}"); }

# Assertions on a command. Each ends the test on failure, and leaves the command's standard output
# in $WORK/out and its standard error in $WORK/err. TEXT is a fixed string; '' matches anything.

# exits STATUS COMMAND...: the command must exit with that status
exits() {
	local status=0
	"${@:2}" >"$WORK/out" 2>"$WORK/err" || status=$?
	[ "$status" = "$1" ] || fail "${*:2}: exit status $status, not $1: $(cat "$WORK"/{out,err})"
}
# says TEXT COMMAND...: the command must succeed and print TEXT on standard output
says() {
	exits 0 "${@:2}"
	[[ $(<"$WORK/out") = *"$1"* ]] || fail "${*:2}: no \"$1\" in: $(cat "$WORK"/{out,err})"
}
# refused STATUS TEXT COMMAND...: the command must exit with STATUS and print TEXT on standard error
refused() {
	exits "$1" "${@:3}"
	[[ $(<"$WORK/err") = *"$2"* ]] || fail "${*:3}: no \"$2\" in: $(cat "$WORK"/{out,err})"
}
# assert_json FILTER COMMAND...: the command must succeed and print JSON that satisfies a jq filter
assert_json() {
	exits 0 "${@:2}"
	json_matches "$1" cat "$WORK/out" || fail "${*:2}: not true: $1, in: $(cat "$WORK/out")"
}

# valid_pdf FILE...: qpdf must find no error and no warning in them
valid_pdf() {
	local file
	installed qpdf || { say "missing: qpdf, so the structure of a PDF was not checked"; return; }
	for file; do
		exits 0 qpdf --check "$file"
		[ "$(tail -n 1 "$file")" = %%EOF ] || fail "$file does not end with %%EOF"
	done
}

# Conditions, for wait_for and if.

# json_matches FILTER COMMAND...: true if the jq filter yields at least one value for the command's
# output, and none is false or null. The command's exit status is ignored.
json_matches() { jq -en "[inputs | ($1)] | length > 0 and all" <<<"$("${@:2}")" >/dev/null; }
# shows NAME IDENTIFIER [KIND]: true if that node shows the device, with an event of that kind
shows() {
	json_matches "any(.devices[].events[]; .kind ${3:+== \"$3\"})" trac "$1" show "$2" --json
}

# start NAME [COMMAND...]: starts the daemon of that home in the background, by that command, and
# waits until it answers. One that make_node has just made also joins, if the authority is in reach.
start() {
	"${@:2}" "$BIN/tracd" --home "$WORK/$1" 2>>"$WORK/$1/tracd.log" &
	PIDS+=($!)
	printf '%s\n' $! >"$WORK/$1/pid"
	local has_ended=
	wait_for 20 "$1 answers" answers_or_has_ended "$1" $!
	[ -z "$has_ended" ] || fail "$1 has ended: $(tail -n 1 "$WORK/$1/tracd.log")"
	if [[ ${IS_NEW[$1]:-} && ${2:-} != unshare ]] && trac authority status &>/dev/null; then
		joined "$1"
	fi
	unset "IS_NEW[$1]"
}
answers_or_has_ended() { trac "$1" status || { ! kill -0 "$2" && has_ended=1; }; }
# joined NAME: waits until that node has the member log, without which it proves nothing
joined() {
	wait_for 20 "$1 knows the members" field_is "$1" members_size "$(field authority members_size)"
}
# retire NAME: revokes a workshop, which the authority refuses until it can reach that workshop
retire() { wait_for 20 "$1 is retired" trac authority member revoke "$1" --reason retired --yes; }
# wait_signed NAME: waits until that node has signed all its events, which needs a connection
wait_signed() {
	wait_for 20 "$1 has signed" json_matches '.unpublished == 0' trac "$1" status --json
}
# commit NAME: has that node move its journal into the databases, as every command that reads does
commit() { trac "$1" status >/dev/null; }
pid_of() { printf '%s' "$(<"$WORK/$1/pid")"; }
stop() {
	kill "$(pid_of "$1")"
	wait "$(pid_of "$1")" || fail "$1 did not stop cleanly"
}

# saved NAME: as if a backup lay on a stick, and its code were confirmed: a node asks for that from
# its first day
saved() {
	printf '%s /media/stick\n' "$(date -u +%FT%TZ)" | tee "$WORK/$1"/last-{backup,copy} >/dev/null
	touch "$WORK/$1/recovery-confirmed"
}

# write_code NAME: writes the node's recovery code to $WORK/NAME.code
write_code() { trac "$1" backup --show-code --json | jq -r .recovery_code >"$WORK/$1.code"; }

# confirm_code NAME: also types that code back
confirm_code() {
	write_code "$1"
	trac "$1" backup --quiet --confirm-code --passphrase-file "$WORK/$1.code"
}

# make_authority: creates and starts home `authority`; sets $VKEY to its vkey and
# $JOIN to its join address.
make_authority() {
	next_port
	trac authority init authority --network "$NETWORK" --name authority \
		--title Authority --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" >/dev/null
	VKEY=$(cat "$WORK/authority/authority.vkey")
	saved authority
	start authority
	JOIN="$(field authority link_key)@127.0.0.1:$PORT"
}

# make_node ROLE NAME [OPTION...]: creates an admitted node that knows the
# authority's key and address
make_node() {
	local role=$1 name=$2
	shift 2
	trac "$name" init "$role" --authority "$VKEY" --name "$name" --peer "$JOIN" "$@" \
		>/dev/null
	saved "$name"
	trac "$name" member request -o "$WORK/$name/request" >/dev/null
	trac authority member admit "$WORK/$name/request" >/dev/null
	IS_NEW[$name]=1
}

# enter_web NAME: starts trac web on that node and sets $site; the cookies are in $WORK/jar
enter_web() {
	local address next
	export XDG_RUNTIME_DIR=$WORK/run XDG_STATE_HOME=$WORK/run XDG_DATA_HOME=$WORK/run
	mkdir -m 700 "$WORK/run"
	rm -f "$WORK/address"
	"$BIN/trac" --home "$WORK/$1" web --no-browser --json >"$WORK/address" &
	PIDS+=($!)
	wait_for 10 "trac web has an address" test -s "$WORK/address"
	address=$(sed 's/.*"address": "//; s/".*//' "$WORK/address")
	site=${address%%/\?*}
	next=$(curl -s "$address" | sed -n 's/.*url=\([^"]*\)".*/\1/p')
	curl -s -o /dev/null -c "$WORK/jar" "$site$next"
}

# visit CURL-ARGUMENT...: comes back when a public page says that tracd is busy
visit() { curl -s --retry 3 --retry-max-time 30 "$@"; }

# installed PROGRAM...: whether all of them are here; command -v is content with one
installed() {
	local program
	for program; do command -v "$program" >/dev/null || return 1; done
}
# is_unsanitized WHAT: false in the sanitized build, in which that check is reported as skipped
is_unsanitized() {
	[[ $BUILD = */san ]] || return 0
	say "not possible: the sanitizers rule out $1"
	return 1
}
# can_browse: true if Chromium can be driven here. Installs playwright-core and axe-core in $NPM.
can_browse() {
	installed chromium node npm ||
		{ say "missing: chromium, node or npm, so no page was tested"; return 1; }
	NPM=$(realpath "$BUILD")/npm
	with_real_clock tests/web/install.sh "$NPM" >/dev/null 2>&1 ||
		{ say "missing: Node.js 26 or playwright-core, so no page was tested"; return 1; }
}
# open_programs: copies the programs to where each user of the machine may run them: others may not
# enter a clone in somebody's home
open_programs() {
	chmod 755 "$WORK"
	cp -rL "$BIN" "$(dirname "$BIN")/locale" "$WORK"
	BIN=$WORK/bin
}

# enter_namespaces OPTION...: restarts the test under unshare with these options, or skips it if
# this user may not create such namespaces. Call it before the test starts a process.
enter_namespaces() {
	local script
	script=$(readlink /proc/$$/fd/255)
	[ "${IN_NAMESPACES:-}" != "$script" ] || return 0
	unshare "$@" true 2>/dev/null || { say "not possible: unshare $* is not permitted"; exit 0; }
	rm -r "$WORK"
	IN_NAMESPACES=$script exec unshare "$@" "$BASH" "$script" "${TEST_ARGUMENTS[@]}"
}
# may_be_apart: whether nodes can run without a network here: start NAME unshare -rn
may_be_apart() {
	unshare -rn true 2>/dev/null && return
	say "not possible: this machine gives no network namespaces"
	return 1
}

# start_hubs NAME...: makes hubs, and starts them
start_hubs() {
	local hub
	for hub; do
		next_port
		make_node hub "$hub" --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
		start "$hub"
	done
}

# late_clock: builds late.c, and sets $LATE, which is preloaded to set clocks ahead; false: it
# cannot
late_clock() {
	if ! build_preload "$WORK/late.so" tests/lib/late.c; then
		say "not possible: no compiler to build the clock with"
		return 1
	fi
	# shellcheck disable=SC2034
	LATE=$WORK/late.so
}
# set_date DATE: shifts clock_gettime() to that date in the programs that the test starts later
set_date() {
	late_clock || exit 0
	export LATE_S=$(($(date -d "$1" +%s) - EPOCHSECONDS)) LD_PRELOAD=$LATE
}

# A workshop sends totals of ten hand-overs on the first 3rd of a month after it has recorded them.
# A test that needs all households at a hub calls report_households. For monthly totals, it starts
# the workshop with start_before_report, and dates the events in reported_month or earlier.

# Prints the month that workshops reported on the latest 3rd.
reported_month() { date -u -d "$(date -u -d '2 days ago' +%Y-%m-01) -1 day" +%Y-%m; }
# Prints the last year that hubs publish in full. They count December on 10 January.
published_year() { say $(($(date -u -d '10 days ago' +%Y) - 1)); }
# start_before_report NAME: starts that workshop with its clock on the day before the latest 3rd
start_before_report() {
	local offset
	offset=$(($(date -u -d "$(date -u -d '2 days ago' +%Y-%m-02) 18:00" +%s) - EPOCHSECONDS))
	[ "${LATE:-}" ] || late_clock || exit 0
	CLOCK[$1]="env LATE_S=$offset LD_PRELOAD=$LATE"
	start "$1" env "LATE_S=$offset" "LD_PRELOAD=$LATE"
}
# report_households HUB WORKSHOP...: restarts the workshops with the true time, has them send all
# that waits, and waits until the hub has their events and totals
report_households() {
	local name
	for name in "${@:2}"; do
		stop "$name"
		unset "CLOCK[$name]"
		start "$name"
		trac "$name" indicators send --yes --quiet
	done
	wait_for 120 "$1 has all reports" has_reports "$@"
}
# publish_years HUB...: restarts all nodes that run on the next 10th, and waits until the authority
# and those hubs have the public counts of that day
publish_years() {
	local name day conf names=()
	day=$(date -u -d "$(date -u -d '9 days ago' +%Y-%m-10) +1 month" +%F)
	for conf in "$WORK"/*/tracd.conf; do
		name=$(basename "${conf%/*}")
		if trac "$name" status &>/dev/null; then names+=("$name"); fi
	done
	for name in "${names[@]}"; do stop "$name"; done
	set_date "$day 12:00 UTC"
	for name in "${names[@]}"; do start "$name"; done
	for name in authority "$@"; do
		wait_for 60 "$name has the public counts" \
			prints "^$(($(date -u -d "$day" '+%Y * 12 + %-m - 2')))$" \
			private_sql "$name" "SELECT value FROM facts WHERE name = 'households-years'"
	done
}
# has_reports HUB WORKSHOP...: true if the hub holds their logs, and no hand-over awaits its report
# I15 needs the reports as I03 does, but is exact even if some recipient's situation is not stated.
has_reports() {
	knows_all "$@" && json_matches '.figures[].status == "exact"' \
		trac "$1" indicators I15 --to "$(reported_month)" --json && knows_all "$@"
}

has_recorded() { [ "$(field "$1" own_size)" -ge "$2" ]; }
# knows_all NAME OTHER...: whether that node holds all that the others have recorded by now
knows_all() {
	local other
	for other in "${@:2}"; do
		trac "$1" members --csv --detail | grep -q "^$other,.*,$(field "$other" own_size),20" || return
	done
}

# keep_all_logs NAME: has that workshop store the logs of all members, from its next start
keep_all_logs() { sed -i '/^scope/d' "$WORK/$1/tracd.conf"; }

# receive NAME SERIAL: records a computer received from a school
receive() {
	trac "$1" record --quiet --kind received serial="$2" maker=HP origin=external \
		donor_type=school device_type=desktop date=2025-03-05T10:00:00Z commune=31555
}

# private_sql NAME QUERY: reads the private database of that node
private_sql() {
	# A running node has its newest recipients only in the journal.
	[[ $2 != *recipients* ]] || commit "$1" 2>/dev/null || true
	sqlite3 -readonly -cmd '.timeout 30000' "$WORK/$1/bench/private.db" "$2"
}
# zero_bytes FILE OFFSET COUNT: imitates a block that the disk has lost
zero_bytes() { dd if=/dev/zero of="$1" bs=1 seek="$2" count="$3" conv=notrunc status=none; }
# zero_page_of NAME TABLE N: zeroes 512 bytes in the Nth leaf page of a table or index, from 0
zero_page_of() {
	local page
	page=$(private_sql "$1" "SELECT pageno FROM dbstat WHERE name = '$2' AND pagetype = 'leaf'
		ORDER BY path LIMIT 1 OFFSET $3")
	zero_bytes "$WORK/$1/bench/private.db" $((page * 4096 - 1024)) 512
}

# check_places NAME: each file of that home must be in the list of places that trac erase has
check_places() {
	local file pattern patterns
	read -ra patterns < <(sed -n '/^} places\[\]/,/^};/s/^\t{ "\([^"]*\)".*/\1/p' \
		cli/core/privacy/erase_files.c | xargs)
	while read -r file; do
		# The first four belong to the tests.
		for pattern in pid request tracd.log api.log "${patterns[@]}"; do
			# shellcheck disable=SC2053  # it is a pattern
			[[ $file != $pattern ]] || continue 2
		done
		fail "$file is not in the list of places in cli/core/privacy/erase_files.c"
	done < <(find "$WORK/$1" ! -type d -printf '%P\n')
}

# checks that no daemon has logged a bug and that every store is undamaged
check_all() {
	local store name report
	if grep -l 'bug:' "$WORK"/*/tracd.log 2>/dev/null; then fail "a daemon says that it is wrong"; fi
	for store in "$WORK"/*/store/data.mdb; do
		name=$(basename "${store%/store/data.mdb}")
		report=$(trac "$name" store check) || fail "store check of $name: $report"
	done
}

# left_by_scan NODE SERIAL...: events of a trac scan that kept what it had not recorded
left_by_scan() {
	local node=$1 hash=2166136261 home i
	shift
	home=$(realpath "$WORK/$node")
	for ((i = 0; i < ${#home}; i++)); do
		hash=$(((hash ^ $(printf %d "'${home:i:1}")) * 16777619 & 0xffffffff))
	done
	mkdir -p "$XDG_STATE_HOME/trac-scan"
	for serial in "$@"; do
		printf '%s\n' kind=stocked "serial=$serial" maker=HP place=shop date=2026-01-05 \
			commune=31555 confirm=not_arrived "id=$(printf %s "$serial" | md5sum | head -c 32)" ''
	done >"$XDG_STATE_HOME/trac-scan/$(printf %08x "$hash")-0"
}
