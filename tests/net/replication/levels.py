"""usage: levels.py NODE; see levels.sh"""
import contextlib
import sys

from member import GREETING, LATER_FIELDS, SUMMARY, Peer

for level in range(5):
    with contextlib.suppress(ConnectionError):
        Peer(f'level{level}', sys.argv[1], level).receive(SUMMARY)
        sys.exit(f'a hello of level {level} is accepted')

for level, fields in (5, []), (6, LATER_FIELDS):
    peer = Peer(f'level{level}', sys.argv[1], level, fields)
    instance = peer.receive(GREETING)[1][8]
    assert instance & 15 == 5 << 1, 'the node does not announce level 5'
    peer.receive(SUMMARY)
