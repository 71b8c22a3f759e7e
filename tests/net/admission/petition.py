"""usage: petition.py NODE REQUEST...

As the hub metz, asks the authority to admit each of these nodes, wherever it is.
"""
import pathlib
import sys

from member import Key, Peer

PETITION = 4
peer, key = Peer('metz', sys.argv[1]), Key('metz/keys/sign.key')
for path in sys.argv[2:]:
    fields = pathlib.Path(path).read_bytes().split(b'\n\n')[0].split(b'\n', 1)[1]
    note = key.note('metz', b'tracd-petition/v1\nhub metz\n' + fields + b'\n')
    peer.ask_authority(PETITION, 'metz', key, note, note)
