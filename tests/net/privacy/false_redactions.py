"""usage: false_redactions.py NODE; see false-redactions.sh"""
import struct
import sys

from damage import pack
from member import Key, Peer, origin, read_fields, sha256, sized, stocked, tree_hash

LOT, ERASES, GAP = 8, 12, 13
log = []


def redact(serial, hub, signer, *changes):
    """Appends an event with a name, its copy, and a confirmation that `signer` signs as `hub`."""
    index = len(log)
    original = stocked(serial, [LOT, b'Guivarch'])
    copy = stocked(serial, *changes, [LOT, b'x-bcdfghjkmnpq'], [ERASES, index])
    signature = Key(f'{signer}/keys/sign.key').sign(
        b'tracd gap v1\n' + sized(origin('metz'))
        + struct.pack('>Q32sQ32s', index, tree_hash([original]), index + 1, tree_hash([copy]))
        + sized(hub.encode()))
    gap = [[1, index], [2, tree_hash([original])], [3, index + 1], [4, tree_hash([copy])],
           [5, hub.encode()], [6, signature]]
    dates = [field for field in read_fields(original) if field[0] in (2, 3, 4)]
    log.extend([original, copy, pack([[1, sha256(signature)[:16]], *dates, [GAP, gap]])])


redact('WORKSHOP0001', 'alpha', 'alpha')
redact('AUTHOR0001', 'metz', 'metz')
redact('FORGED0001', 'lille', 'metz')
redact('CHANGED0001', 'lille', 'lille', [7, b'tech-2'])
redact('VALID0001', 'lille', 'lille')
Peer('metz', sys.argv[1]).publish(log)
