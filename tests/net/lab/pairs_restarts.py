"""The two laws of pairs.py about what a node asks of its administrator.

1. While a node withholds a service, trac status and trac doctor say so, with a command to run.
2. A restart changes neither what a node asks of its administrator, nor what it was told.
   The exception is the time to connect (doc/troubleshooting.md), which pauses the alerts about
   absent servers and missing cosignatures.
"""
import re

from lab import expect, firewall, unplugged
from pairs_world import HAS_RESTARTS

# These alerts describe the open connections, which the test cuts.
ABOUT_CONNECTIONS = 'connected twice|refuses this node|has revoked this node|can be reached'
# These lines of the log show that a state has changed by itself.
PROGRESS = 'alert|quarantine'


def read_withheld(node):
    """Returns the reasons for which the node publishes nothing, or changes no member."""
    recovery = node.json('recover')
    return {key: recovery[key] for key in ('quarantine', 'forked', 'keys_wait', 'unconfirmed')
            if recovery[key]}


def read_requests(node):
    """Returns what the node asks. A check stands for its alerts, whose wording may vary."""
    problems = [check for check in node.json('doctor')['checks']
                if not check['good'] and not re.search(ABOUT_CONNECTIONS, check['says'])]
    return {re.sub(r' \(since .*', '', one['says']) if one['check'] == 'alerts' else one['check']
            for one in problems}


def is_explained(node):
    problems = [f'{check["says"]} {check["todo"]}' for check in node.json('doctor')['checks']
                if not check['good']]
    return (any('trac ' in problem for problem in problems)
            and re.search('^! ', node.run('status').text, re.MULTILINE))


def check_restart(*nodes):
    """Each node is cut off meanwhile, so that no peer can change its state."""
    for node in nodes if HAS_RESTARTS else ():
        firewall(unplugged(node))
        logged = len(node.log())
        before = read_withheld(node), read_requests(node)
        was_explained = is_explained(node)
        node.stop()
        has_progressed = re.search(PROGRESS, node.log()[logged:])
        node.start()
        after = read_withheld(node), read_requests(node)
        if not has_progressed:
            expect(not before[0] or was_explained, f'{node.name} explains what it withholds',
                   before)
            expect(before == after, f'a restart of {node.name} changes nothing', (before, after))
        firewall()
