#!/usr/bin/env bash
# 100 things with people in them, written at every door of a workshop: none of the names leaves it,
# and of 100 things that name nobody none is refused.
# area: privacy
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived already_gone already_here other_maker \
	repeated unknown_recipient

make_authority
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	keep_all_logs "$name"
	start "$name"
done
joined alpha
enter_web alpha
# what a form of the page sends beside what is typed
hidden() { curl -s -b "$WORK/jar" "$site/" | sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p'; }
form=$(hidden | head -n 1)

# what a kind needs besides the name
declare -A needed=(
	[audited]='decision=reuse'
	[made_available]='mode=donation recipient_type=final_user public=low_income department=31'
)
printf '%s\n' kind=received origin=external donor_type=individual date=2026-03-02 >"$WORK/map"
post() { curl -sL -b "$WORK/jar" -d "form=$form" "${@:2}" "$site$1"; }
# upload FILE: the page for importing takes it, asks what it needs, and records it
upload() {
	local drop task
	post /import --data-urlencode "path=$1" >"$WORK/page"
	drop=$(grep -om1 '\(action="/import/\|name="drop" value="\)[0-9a-f]\{16\}' "$WORK/page" |
		grep -o '[0-9a-f]*$')
	post "/import/$drop" -d "kind=received&donor_type=individual&date=2026-03-02"
	task=$(post /import/record -d "drop=$drop&mtime=1" |
		sed -n 's/.*data-task="\([^"]*\)".*/\1/p')
	wait_for 20 "the import ends" ended "$task"
	curl -s -b "$WORK/jar" "$site$task"
}
ended() { ! grep -q data-task <(curl -s -b "$WORK/jar" "$site$1"); }
# give DOOR INPUT: writes it there, as people do, and answers no question
give() {
	local words
	case $1 in
	record)
		eval "words=($2)"
		# shellcheck disable=SC2086  # fields
		trac alpha record "${words[0]}" serial=5CG8301XYZ maker=HP "${words[@]:1}" \
			${needed[${words[0]}]:-} ;;
	json) trac alpha record - <<<"$2" ;;
	scan) tr '|' '\n' <<<"$2" | trac alpha scan ;;
	option)
		# shellcheck disable=SC2086  # options
		printf '%s\n' 5CG8301XYZ audited reuse '' '' | trac alpha scan $2 ;;
	list)
		tr '|' '\n' <<<"$2" >"$WORK/list.csv"
		trac alpha import --map "$WORK/map" "$WORK/list.csv" </dev/null ;;
	file)
		tr '|' '\n' <<<"$2" >"$WORK/file"
		trac alpha import --date 2026-03-02 "$WORK/file" </dev/null ;;
	wide)
		tr '|' '\n' <<<"$2" | iconv -t UTF-16 >"$WORK/file"
		trac alpha import --date 2026-03-02 "$WORK/file" </dev/null ;;
	upload)
		tr '|' '\n' <<<"$2" >"$WORK/uploaded"
		upload "$WORK/uploaded" ;;
	page)
		curl -sL -b "$WORK/jar" -d "form=$form&act=received&id=$(printf '%032d' "$count")&$2" \
			-d "a.donor_type=company&a.donor=mairie-31&a.device_type=laptop" \
			"$site/act" ;;
	esac
}
# kept NAME: whether a file that is kept has it, in letters of one byte or two
kept() { grep -qai -- "$1" <(find "$WORK/alpha/attachments" -type f -exec cat {} + | tr -d '\0'); }
count=0
while IFS=$'\t' read -r door name input; do
	[[ $door != \#* ]] || continue
	give "$door" "$input" >"$WORK/said" 2>&1 || true
	count=$((count + 1))
	if kept "$name"; then fail "$name is kept, from $door: $input"; fi
	[ -s "$WORK/said" ] || fail "nothing is said of $name, from $door: $input"
done <tests/vectors/people.tsv
[ "$count" = 100 ] || fail "$count inputs, not 100"
size=$(field alpha own_size)
say "$count inputs became $size events"
[ "$size" -gt 80 ] || fail "texts that name people are refused"
wait_for 20 "beta has all" field_is beta entries "$size"
for serial in 5CG8377XYK 5CG9442RTV; do
	trac alpha show "$serial" >/dev/null || fail "$serial is not recorded: its door was closed"
done
left=
while IFS=$'\t' read -r door name input; do
	if grep -rqai -- "$name" "$WORK"/{beta,authority,alpha/store,alpha/tracd.log}; then
		left+=" $name"
	fi
done < <(grep -v '^#' tests/vectors/people.tsv)
[ -z "$left" ] || fail "these names left:$left"

say "of a hundred texts that name nobody none is refused"
wipe='medium.serial=S4EUNX0M715 medium.type=ssd'
declare -A kind=(
	[model]='received origin=external donor_type=company'
	[donor]='received origin=external donor_type=company'
	[asset_tag]='audited decision=reuse scope=21310555400017'
	[scope]='audited decision=reuse asset_tag=12'
	[recipient]='transfer_sent nature=possession'
	[carrier]='transfer_sent recipient=beta nature=possession'
	[tool]="data_erased $wipe level=clear technique=overwrite verification=full result=success"
	[system]='os_installed version=12 licence=free_software'
	[prescriber]="made_available ${needed[made_available]}"
	[need]='need_requested device_type=laptop public=low_income'
	[witness_role]="medium_destroyed $wipe method=shredding result=success"
)
refused=
while IFS=$'\t' read -r field text; do
	read -ra words <<<"${kind[$field]:-audited decision=reuse}"
	[ "$field" = serial ] || words+=(serial=5CG8301XYZ)
	[ "$field" = maker ] || words+=(maker=HP)
	trac alpha record --quiet "${words[@]}" "$field=$text" 2>>"$WORK/said" || refused+=" $text;"
done < <(grep -v '^#' tests/vectors/innocent.tsv)
[ -z "$refused" ] || fail "refused:$refused $(tail -n 5 "$WORK/said")"

say "a PDF is kept as it is, which is said once, with the choice"
cp tests/vectors/named.pdf "$WORK/certificate.pdf"
upload "$WORK/certificate.pdf" >"$WORK/said"
grep -q "PDF file is stored at this workshop unchanged" "$WORK/said" || fail "nothing is said: $(cat "$WORK/said")"
kept_pdf=$WORK/alpha/attachments/$(sha256sum "$WORK/certificate.pdf" | cut -d ' ' -f 1)
[ -e "$kept_pdf" ] || fail "it is not kept"
task=$(sed -n '/import.pdf/,$s/.*name="task" value="\([0-9]*\)".*/\1/p' "$WORK/said" | head -n 1)
post /import/pdf -d "task=$task" >"$WORK/said"
[ ! -e "$kept_pdf" ] || fail "it is not deleted"
if grep "PDF file is stored at this workshop" "$WORK/said"; then fail "it is still offered"; fi
check_all
