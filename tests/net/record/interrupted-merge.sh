#!/usr/bin/env bash
# trac is killed at each request and each flush of a merge of donors. Repeating the command
# completes the merge.
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
installed strace || { say "missing: strace" && exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
enter_web lac

# killed CALL N WORD...: kills trac at its Nth such system call. False if it makes fewer.
killed() {
	local status=0
	(strace -o /dev/null -e "trace=$1" -e "inject=$1:signal=KILL:when=$2" \
		"$BIN/trac" --home "$WORK/lac" "${@:3}" </dev/null || exit) &>/dev/null || status=$?
	[ "$status" = 137 ]
}
arrives() { exits 0 trac lac record received "$1" maker=HP type=laptop "${@:2}" </dev/null; }
# siret N: prints a valid number
siret() {
	python3 -c 'import sys
def luhn(d):
    return d + str(-sum(sum(divmod(int(c) * (2 - i % 2), 10)) for i, c in enumerate(d[::-1])) % 10)
print(luhn(luhn("4" + sys.argv[1].zfill(7)) + "0001"))' "$1"
}

n=0
for main in named numbered; do
	for call in sendto fdatasync; do
		for step in {1..99}; do
			n=$((n + 1))
			word=$(tr 0-9 a-j <<<"$n")
			name="Aline Durand$word" former="Aline Morant$word"
			donor=$name
			[ $main = named ] || donor=$(siret $n)
			arrives "5CG3${n}000CC" "donor=$donor" donor_type=company
			arrives "5CG2${n}000BB" "donor=$former" donor_type=individual
			if [ $main = named ]; then
				exits 0 trac lac people --add "$name"
			else
				exits 0 trac lac certificate --donor "$donor" --name "$name" --pending -o "$WORK"
			fi
			merge=(people --add "$name" --code "$(trac lac people --add "$former")" --merge)
			is_killed=true
			killed $call "$step" "${merge[@]}" || is_killed=false
			exits 0 trac lac "${merge[@]}"
			says "from a company" trac lac show "5CG2${n}000BB"
			curl -sL -b "$WORK/jar" "$site/device/5CG2${n}000BB" >"$WORK/page"
			grep -q "$name" "$WORK/page" || fail "$main, $call $step: the names are not merged"
			$is_killed || break
		done
		[ "$step" -gt 1 ] || fail "the merge was never killed at $call"
	done
done
check_all
