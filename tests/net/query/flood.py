"""usage: flood.py NODE; see flood.sh"""
import sys
import time

from member import ANSWER, ASK, PING, PONG, Peer

ASKS_RATE = 200
MEMBERS = 5
began = time.monotonic()
peer = Peer('alpha', sys.argv[1])
for nonce in range(1, 10 * ASKS_RATE):
    peer.send(ASK, [[1, nonce], [2, 0], [3, [[MEMBERS, b'']]]])
peer.send(PING, [[1, 1]])
answers = 0
while peer.receive(ANSWER, PONG)[0] == ANSWER:
    answers += 1
allowed = ASKS_RATE * (1 + time.monotonic() - began)
assert 0 < answers <= allowed, f'{answers} answers, and the limit is {allowed:.0f}'
