"""After each step at any entrance, the shelves, due dates and requests are those of the story.

A device that leaves is on no shelf, and one that comes back has no due date. The hand-over of a
reserved device meets its request, even if nobody names that request. A complete event with
the name of its kind is exempt: as in all released versions, it is recorded as it is written.
"""
from concurrent.futures import ThreadPoolExecutor

import steps

SERIALS = {letter: f'5CG907{letter * 3}7' for letter in 'ABCD'}
WIPE = 'level=clear technique=overwrite tool=nwipe verification=full'
HOUSEHOLD = 'recipient_type=final_user public=low_income department=31'
PREPARATION = f'''received A B C D maker=HP origin=external donor_type=company device_type=laptop
    wiped A B C D {WIPE} medium.type=hdd result=success
    tested A B C D failed=0
    ready A B C D warranty_months=6'''
STORY = f'''
    {PREPARATION}
    stored A B C D place=shop shelf=S1
    lent A {HOUSEHOLD}
    returned A reason=loan_ended
    wiped A {WIPE} medium.type=hdd tool=shred result=success
    reserved A request=$r1 shelf=S2
    unreserved A
    reserved A request=$r2
    given A {HOUSEHOLD}
    lent B {HOUSEHOLD} due=2026-09-30
    returned B reason=loan_ended
    wiped B {WIPE} medium.type=hdd tool=shred result=success
    lent B {HOUSEHOLD} public=precarious request=$r1
    reserved C request=$r3
    reserved D request=$r4
    sold C D {HOUSEHOLD} price_cents=50,00'''
HAND_OVERS = ('lent', 'given', 'sold')


class Truth:
    def __init__(self, requests):
        self.shelves, self.loans, self.reserved = {}, {}, {}  # by serial number
        self.requests = dict.fromkeys(requests, 'waiting')

    def apply(self, step, serial):
        request = step.answers.get('request') or self.reserved.get(serial)
        if 'shelf' in step.answers:
            self.shelves[serial] = step.answers['shelf']
        if step.action == 'reserved':
            self.reserved[serial], self.requests[request] = request, 'reserved'
        if step.action == 'unreserved':
            self.requests[self.reserved.pop(serial)] = 'waiting'
        if step.action in HAND_OVERS:
            self.shelves.pop(serial, None)
            self.reserved.pop(serial, None)
            self.requests |= {request: 'met'} if request else {}
        if step.action == 'lent':
            self.loans[serial] = step.answers.get('due')
        if step.action == 'returned':
            del self.loans[serial]


def observe(taker):
    def stock(*words):
        return taker.trac('stock', *words)['devices']
    requests = taker.trac('requests')['requests'] + taker.trac('requests', '--closed')['requests']
    return ({one['device']: shelf for shelf in ('S1', 'S2') for one in stock('--shelf', shelf)},
            {one['device']: one.get('due') for one in stock('--step', 'lent')},
            {one['request']: one['state'] for one in requests})


def play(taker):
    """Yields each difference from the truth, after the step that causes it."""
    requests = {name: taker.add_request(name) for name in ('r1', 'r2', 'r3', 'r4')}
    truth, known = Truth(requests.values()), set()
    for number, step in enumerate(steps.read_story(STORY, SERIALS | requests)):
        taker.take(step)
        for serial in step.serials:
            truth.apply(step, serial)
        if number <= PREPARATION.count('\n'):
            continue
        for subject, seen, true in zip(('shelf', 'due date', 'request'), observe(taker),
                                       (truth.shelves, truth.loans, truth.requests), strict=True):
            wrong = {(subject, key) for key in seen | true if seen.get(key) != true.get(key)}
            for _, key in sorted(wrong - known):
                yield (f'{type(taker).__name__}, after {step.action} on {step.day}: the {subject} '
                       f'of {key} is {seen.get(key)}, not {true.get(key)}')
            known |= wrong


def run_workshop(kind, programs, work):
    taker = kind(programs, work / kind.__name__)
    try:
        taker.start()
        return list(play(taker))
    finally:
        taker.stop()


def check(programs, work):
    kinds = [kind for kind in steps.TAKERS if not issubclass(kind, steps.Kinds)]
    with ThreadPoolExecutor(2) as pool:
        errors = sum(pool.map(lambda kind: run_workshop(kind, programs, work), kinds), [])
    assert not errors, '\n'.join(['', *errors])
