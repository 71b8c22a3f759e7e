# shellcheck shell=bash
# Desktop computers and their wipe reports, at the workshop lac. Source it after network.bash.

desktop() { tell lac "$1" 02 received donor="$DONOR" donor_type=company device_type=desktop; }
# report SERIAL DISK:OUTCOME...: writes $WORK/SERIAL.log, a report of 11 March
report() {
	PYTHONPATH=tests/world python3 -B - "$@" >"$WORK/$1.log" <<-'END'
		import datetime, sys, model, tools
		pairs = [word.split(':') for word in sys.argv[2:]]
		outcome = {model.Disk(name, name, 'hdd'): result for name, result in pairs}
		run = model.Run(model.Computer(sys.argv[1], False, list(outcome)), outcome)
		end = datetime.datetime(2026, 3, 11, 15)
		print(tools.nwipe_log(run, 'nwipe 0.40', end), end='')
	END
}
import() { trac lac import "$WORK/$1.log" "${@:2}" --json || [ $? = 65 ]; }
