#!/usr/bin/env bash
# The backup of each night goes to another machine by ssh: it is read back, gets its name last, and
# the oldest go as on a disk. What ssh refuses is said with what to do. A node comes back from it.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"

[ -x /usr/sbin/sshd ] || { say "not possible: openssh-server is not installed"; exit 0; }
# the other machine: an sshd of an ordinary user, with keys and folders of its own
OTHER=$WORK/other
SSH=$WORK/ssh
as=()
login=$(id -un)
[ "$(id -u)" != 0 ] || { login=nobody; as=(setpriv --reuid=nobody --regid=nogroup --clear-groups); }
mkdir -p "$OTHER/space/saved" "$SSH"
ssh-keygen -q -t ed25519 -N '' -f "$OTHER/host"
ssh-keygen -q -t ed25519 -N '' -f "$SSH/key"
next_port
AT=$PORT
cat >"$OTHER/config" <<END
ListenAddress 127.0.0.1:$AT
HostKey $OTHER/host
PidFile none
# the default, a post-quantum key exchange, needs much more CPU time
KexAlgorithms curve25519-sha256
AuthorizedKeysFile $OTHER/keys
StrictModes no
UsePAM yes
PasswordAuthentication no
KbdInteractiveAuthentication no
Subsystem sftp internal-sftp
END
chmod 755 "$WORK"
[ ${#as[@]} -eq 0 ] || chown -R nobody:nogroup "$OTHER"
"${as[@]}" /usr/sbin/sshd -D -e -f "$OTHER/config" 2>"$OTHER/log" &
PIDS+=($!)
there() { (exec 3<>"/dev/tcp/127.0.0.1/$AT") 2>/dev/null; }
wait_for 20 "the other machine answers" there

# sftp as it is, but for the folder in which ssh keeps its keys, and a disk there that may be bad
mkdir "$WORK/bin"
cat >"$WORK/bin/sftp" <<END
#!/bin/sh
$(command -v sftp) -oUserKnownHostsFile=$SSH/known -oIdentityFile=$SSH/key \
	-oIdentitiesOnly=yes -oIdentityAgent=none "\$@" || exit
[ ! -e $SSH/damage ] || [ ! -e back ] || echo x >>back/backup.sealed
END
chmod 755 "$WORK/bin/sftp"
PATH=$WORK/bin:$PATH

copies_to() {
	sed -i /backup_copy/d "$WORK/alpha/tracd.conf"
	echo "backup_copy = \"$1\"" >>"$WORK/alpha/tracd.conf"
}
copy() { trac alpha backup --copy "$@" >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"; }
copy_fails() {
	if trac alpha backup --copy >"$WORK/out" 2>&1; then fail "not copy_fails: $1"; fi
	grep -q "$1" "$WORK/out" || fail "no word of '$1': $(cat "$WORK/out")"
	[ -z "$(find "$OTHER/space" -name '20*')" ] || fail "left: $(find "$OTHER/space")"
}
SAVED=$OTHER/space/saved/alpha
names() { (cd "$SAVED" && for one in *; do [ ! -d "$one" ] || printf '%s ' "$one"; done); }

make_authority
make_node workshop alpha
start alpha
receive alpha SERIAL0001

say "each way in which ssh fails is said with what to do"
place=ssh://$login@127.0.0.1:$AT$OTHER/space/saved
copies_to "$place"
copy_fails 'is not known yet. Run trac .*backup --copy in a terminal'
printf '[127.0.0.1]:%s %s\n' "$AT" "$(cut -d' ' -f1,2 "$SSH/key.pub")" >"$SSH/known"
copy_fails "SSH host key of .* has changed.*ssh-keygen -R \"\[127.0.0.1\]:$AT\""
sh -c "$(sed -n 's/.*run \(ssh-keygen -R "[^"]*"\),.*/\1/p' "$WORK/out") -f '$SSH/known'" >/dev/null 2>&1
copy_fails "is not known yet"
in_terminal() {
	{ wait_for 20 "ssh asks" grep -q 'continue connecting' "$WORK/typed"; echo yes; } |
		script -qefc "'$BIN/trac' --home '$WORK/alpha' backup --copy" "$WORK/typed" >/dev/null
}
if in_terminal; then fail "a key that the other machine does not know lets in"; fi
copy_fails "does not accept an SSH key of this node. Run .*ssh-copy-id -p $AT $login@127.0.0.1"
cp "$SSH/key.pub" "$OTHER/keys"
copies_to "$place/missing"
copy_fails "has no directory .*missing. Create it there"
copies_to "ssh://$login@127.0.0.1:1/x"
copy_fails "Connection refused$"
copies_to "$login@nowhere.invalid:x"
copy_fails "cannot resolve the host name of .*nowhere.invalid"
copies_to "$place"
chmod 500 "$OTHER/space/saved"
copy_fails "does not let this user write"
chmod 700 "$OTHER/space/saved"
touch "$SSH/damage"
copy_fails "differs from the backup that was sent"
rm "$SSH/damage"

say "a copy is sent, read back, and known to doctor; what was cut off goes"
mkdir -p "$OTHER/space/saved/alpha/2020-01-01.part/attachments"
echo half >"$OTHER/space/saved/alpha/2020-01-01.part/data.mdb"
chmod -R 777 "$OTHER/space/saved/alpha"
confirm_code alpha
copy
today=$(names)
today=${today% }
[[ $today =~ ^20[0-9]{2}-[0-9]{2}-[0-9]{2}$ ]] || fail "there is $today"
{ trac alpha doctor || true; } >"$WORK/out" 2>&1
grep -q "ok  copy .*$place/alpha/$today" "$WORK/out" || fail "$(cat "$WORK/out")"

say "when none has come for two days, status says so"
sed -i "s/^[^ ]*/$(date -u -d '3 days ago' +%FT%TZ)/" "$WORK/alpha/last-copy"
touch -d '3 days ago' "$WORK/alpha/tracd.conf"
is_missed() {
	trac alpha reload >/dev/null
	trac alpha status | grep -q "no backup has been copied to $place for 3 days"
}
is_missed || fail "it is not missed"
copy --keep 1
if is_missed; then fail "it is missed although it came"; fi
for one in "$SAVED/$today"-*; do mv "$one" "$SAVED/$today${one##*-??????}"; done

say "the oldest go, but none that holds more"
# as released versions sent them; one is of another node that had the name, or of this one before
# a restore
for day in 2020-01-01 2020-01-02; do cp -a "$SAVED/$today" "$SAVED/$day"; done
for one in "$SAVED"/2020-*; do mv "$one/backup.sealed" "$one/data.mdb"; done
copy --keep 3
grep -q '2020-01-01 was not removed: this backup dates from before' "$WORK/out" ||
	fail "$(cat "$WORK/out")"
rm -r "$SAVED/$today"-*
touch -d 2019-12-31 "$WORK/alpha/authority.vkey"
copy --keep 3 --json
[[ $(names) =~ ^"2020-01-02 $today $today"-[0-9]{6}\ $ ]] || fail "there are $(names)"
tr -d '\n' <"$WORK/out" | grep -q '"removed": \[ *"[^"]*2020-01-01"' || fail "$(cat "$WORK/out")"
stop alpha
cp -a "$WORK/alpha/store" "$WORK/old"
start alpha
receive alpha SERIAL0002
copy --keep 2
more=$(names)
stop alpha
stop authority
mv "$WORK/alpha/store" "$WORK/newest"
mv "$WORK/old" "$WORK/alpha/store"
copy --keep 1
grep -q "alpha/$(cut -d' ' -f2 <<<"$more") was not removed: " "$WORK/out" || fail "$(cat "$WORK/out")"
[ "$(names | wc -w)" = 2 ] || fail "there are $(names)"

say "none is fetched to be removed"
mv "$WORK/alpha/store" "$WORK/old"
mv "$WORK/newest" "$WORK/alpha/store"
rm -r "$SAVED"
copy
mv "$SAVED/$today" "$SAVED/2020-01-01"
mv "$SAVED/$today.held" "$SAVED/2020-01-01.held"
chmod 000 "$SAVED/2020-01-01/backup.sealed"
: >"$SAVED/2020-01-01/attachments/$(sha256sum "$WORK/alpha.code" | cut -c1-64)"
copy --keep 1
grep -q '2020-01-01 was not removed: the old backup contains an attachment' "$WORK/out" || fail "$(cat "$WORK/out")"
rm -r "$SAVED/2020-01-01/attachments/"* "${SAVED:?}/$today" "${SAVED:?}/$today.held"
copy --keep 1
[ "$(names)" = "$today " ] || fail "there are $(names): $(cat "$WORK/out")"

say "a copy with private data that the node has lost stays"
trac alpha people --add "Anne Morvan" >/dev/null
copy --keep 1
with_name=$(names)
mv "$WORK/alpha/bench/private.db" "$WORK/private.db"
rm "$WORK/alpha/private-created"
copy --keep 1
grep -q "${with_name% } was not removed: the backup holds private data" "$WORK/out" || fail "$(cat "$WORK/out")"
mv "$WORK/private.db" "$WORK/alpha/bench/private.db"

say "a copy from the future is removed in its turn"
for one in "$SAVED/${with_name% }"{,.held}; do mv "$one" "${one/"${with_name% }"/2099-01-01}"; done
rm -r "${SAVED:?}/$today"*
copy
copy --keep 2
[ ! -e "$SAVED/2099-01-01" ] || fail "there are $(names)"
rm -r "$SAVED/$today"-*

say "no name is given twice, within one second or after a clock went back"
cp -a "$SAVED/$today" "$SAVED/$today-230000"
copy
[ "$(names)" = "$today $today-230000 $today-230001 " ] || fail "there are $(names)"

say "a full disk there"
if [ "$(id -u)" = 0 ] && mkdir "$OTHER/tight" &&
	mount -t tmpfs -o size=32k,mode=777 none "$OTHER/tight" 2>/dev/null; then
	trap 'umount -l "$OTHER/tight"; cleanup' EXIT
	copies_to "ssh://$login@127.0.0.1:$AT$OTHER/tight"
	if trac alpha backup --copy >"$WORK/out" 2>&1; then fail "there was room"; fi
	grep -q "its disk is full" "$WORK/out" || fail "$(cat "$WORK/out")"
	[ -z "$(find "$OTHER/tight" -type f)" ] || fail "left: $(find "$OTHER/tight")"
else
	say "not possible: a full disk needs root to mount one"
fi

say "the lost node comes back from what scp fetches there"
rm -r "$WORK/alpha" "$WORK/alpha.fence"
scp -qr -P "$AT" -oUserKnownHostsFile="$SSH/known" -i "$SSH/key" \
	"$login@127.0.0.1:$OTHER/space/saved/alpha" "$WORK/fetched"
trac alpha restore --from "$WORK/fetched" --passphrase-file "$WORK/alpha.code" >"$WORK/out" ||
	fail "$(cat "$WORK/out")"
start authority
start alpha
wait_for 30 "all is back" field_is alpha own_size 2
check_all
