"""usage: forged_evidence.py DIRECTORY; writes true and false evidence that alpha forked its log"""
import pathlib
import sys

from member import Key, fork_evidence

alpha, other = Key('alpha/keys/sign.key'), Key('authority/keys/sign.key')
first = alpha.checkpoint('alpha', [b'one'])
for name, second in (('true', alpha.checkpoint('alpha', [b'two'])), ('equal', first),
                     ('unsigned', other.checkpoint('alpha', [b'two'], claimed=alpha))):
    pathlib.Path(sys.argv[1], f'{name}.evidence').write_bytes(fork_evidence(first, second))
