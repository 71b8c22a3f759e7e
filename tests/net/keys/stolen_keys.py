"""usage: stolen_keys.py NODE; see stolen-keys.sh"""
import sys

from member import EVIDENCE, Key, Peer, fork_evidence, log_id, stocked

peer = Peer('metz', sys.argv[1])
alpha, metz = Key('alpha/keys/sign.key'), Key('metz/keys/sign.key')
entries = [stocked(f'FORGED{i:04}') for i in range(20)]
before = peer.checkpoint_sizes()

forgeries = {
    'the replaced key': ('alpha', Key('replaced.key')),
    'the connection key': ('alpha', Key('alpha/keys/link.key')),
    "another member's key": ('alpha', metz),
    'the cosigning key': ('metz', Key('metz/keys/cosign.key')),
    "a hub's key, for the member log": ('members', metz),
    'the right key, for an epoch without the authority': ('alpha/2', alpha),
}
for size, (what, (name, key)) in enumerate(forgeries.items(), 1):
    peer.announce(name, entries, key)
    # The node handles messages in order, so a valid checkpoint shows that it has seen the forgery.
    peer.announce('authority', entries[:size], Key('authority/keys/sign.key'))
    before[log_id('authority')] = size
    while (sizes := peer.checkpoint_sizes()).get(log_id('authority')) != size:
        pass
    assert sizes == before, f'a checkpoint was accepted with {what}'

notes = [metz.checkpoint('alpha', branch, claimed=alpha) for branch in (entries[:2], entries[2:4])]
peer.send(EVIDENCE, [[1, log_id('alpha')], [2, fork_evidence(*notes)]])
try:
    peer.wait_until_read()
except ConnectionError:
    sys.exit(0)
sys.exit('forged evidence did not end the connection')
