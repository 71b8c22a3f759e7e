"""usage: altered_answer.py NODE BUNDLE LOOKUP-COMMAND...; see altered-answer.sh"""
import pathlib
import struct
import subprocess
import sys
import threading

from damage import pack, parse
from member import ANSWER, ASK, LATER_FIELDS, NETWORK, Key, Peer, sha256, sized

LOOKUP, MEMBERS = 2, 3
MEMBER_COUNT = 5
peer = Peer('metz', sys.argv[1])
peer.wait_until_read()
genuine = pack([field for field in parse(pathlib.Path(sys.argv[2]).read_bytes())
                if field[0] != MEMBERS])


def answer_questions():
    """Answers lookups with the current bundle, and other questions with "busy"."""
    while True:
        ask = peer.receive(ASK)[1]
        if ask[3][0] >> 3 != LOOKUP:
            peer.send(ANSWER, [[1, ask[1]], [2, 0], [3, 0]])
            continue
        reply = pack([[1, MEMBER_COUNT], [2, 0], [3, [[3, bundle + pack(later)], *later]], *later])
        signature = Key('metz/keys/sign.key').sign(
            b'tracd answer v1\n' + sized(NETWORK.encode()) + sized(b'metz') + sized(b'alpha')
            + struct.pack('>Q', ask[1]) + sha256(ask[3]) + sha256(reply))
        peer.send(ANSWER, [[1, ask[1]], [2, 0], [3, len(reply)], [4, reply], [5, signature],
                           *later])


def look_up():
    return subprocess.run(sys.argv[3:], stdout=subprocess.PIPE, check=False).stdout


bundle, later = genuine.replace(b'31555', b'59350'), []
threading.Thread(target=answer_questions, daemon=True).start()
assert b'"59350"' not in look_up(), 'the altered event is shown'
bundle = genuine
assert b'"31555"' in look_up(), 'the genuine event is not shown'
later = LATER_FIELDS
assert b'"31555"' in look_up(), 'the answer of a later release is not shown'
