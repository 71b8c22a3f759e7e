# shellcheck shell=bash
# The steps of story.sh in which alice, who may use sudo, types what the messages advise into her
# own shell, as it stands.

hires_alice() {
	at atelier sh -ec 'useradd --create-home --shell /bin/bash alice
		echo "alice ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/alice'
}
at_terminal() {
	python3 tests/installed/answer.py nsenter -t "${INIT[atelier]}" -a "${CLEAN[@]}" TERM=xterm "$@" </dev/null |
		tee /dev/stderr
}
types() { at_terminal su --pty - alice -c "$1"; }
# advice COMMAND: prints the commands that its answer advises; DIR is a folder on a stick
advice() {
	at atelier su - alice -c "$1" 2>&1 | tee /dev/stderr | grep -oE 'sudo [^;,]+' |
		sed -E 's/(\. | to make | to see | in a terminal).*//; s|DIR$|/media/usb/by-hand|'
}
# helps COMMAND: all that its answer advises is typed, and then not advised any more
helps() {
	local command commands
	mapfile -t commands < <(advice "$1")
	[ "${#commands[@]}" -gt 0 ]
	for command in "${commands[@]}"; do
		if types "$command" | grep -F -e '-- No entries --'; then return 1; fi
	done
	if advice "$1" | grep -Fx "${commands[0]}"; then return 1; fi
}
# breaks COMMAND QUESTION: root runs the command, and the answer to the question repairs it
breaks() {
	at atelier sh -ec "$1"
	helps "$2"
}

advice_helps() {
	hires_alice
	helps "trac status"        # she may not look into the node yet
	at atelier sh -ec 'mkdir /media/usb
		mount -t tmpfs -o size=64m none /media/usb'
	at atelier sh -ec 'trac backup --show-code | sed -n "s/^ *Recovery code: //p" >/srv/code
		trac backup --confirm-code --passphrase-file /srv/code'
	helps "trac status"        # no backup lies elsewhere
	breaks 'systemctl stop tracd' "trac status"
	breaks 'systemctl stop tracd' "trac doctor"
	breaks 'systemctl disable tracd' "trac doctor"
	breaks 'chown root: /var/lib/tracd/keys/sign.key' "sudo trac doctor"
	breaks 'echo "http = \"127.0.0.1:7504\"" >>/var/lib/tracd/tracd.conf' "trac reload"
	link
}
