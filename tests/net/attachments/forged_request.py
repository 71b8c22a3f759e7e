"""usage: forged_request.py NODE FILE; see forged-request.sh"""
import pathlib
import sys

from member import Key, Peer

REQUEST, PART, REFUSAL = 1, 2, 3
peer = Peer('metz', sys.argv[1])
content = pathlib.Path(sys.argv[2]).read_bytes()

reply = peer.ask_authority(REQUEST, 'beta', Key('metz/keys/sign.key'), content)
assert reply[1] == REFUSAL, 'a forged request was granted'
reply = peer.ask_authority(REQUEST, 'beta', Key('beta/keys/sign.key'), content)
assert reply[1] == PART, 'the request of beta was refused'
assert content not in reply[9], 'the hub can read the file'
