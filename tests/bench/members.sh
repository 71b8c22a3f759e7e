# shellcheck shell=bash
# Admits many workshops at once. Sourced by run.sh and year.sh, after tests/net/lib.sh.

# admit_workshops COUNT: creates the homes w1 to wCOUNT in $WORK/crowd, and admits them
admit_workshops() {
	local n home=$WORK/crowd requests=()
	mkdir "$home"
	for ((n = 1; n <= $1; n++)); do
		echo "--home $home/w$n init workshop --authority $VKEY --name w$n --peer $JOIN"
		echo "--home $home/w$n member request -o $home/w$n/request"
	done | "$BUILD/bench/many" >/dev/null
	for ((n = 1; n <= $1; n++)); do requests+=("$home/w$n/request"); done
	trac authority member admit "${requests[@]}" >/dev/null
}
