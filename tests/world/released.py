#!/usr/bin/python3 -B
"""Takes every action at every entrance, with a released version and with this tree.

Both start from copies of one home, so they have the same keys. They must record the same events,
with the same ids unless these are random, and the same private rows. A pipe must get the same
questions. INTENDED lists the only differences.
"""
import argparse
import contextlib
import itertools
import json
import re
import shutil
import signal
import sqlite3
import sys
import tempfile
from collections import Counter, defaultdict
from datetime import datetime, timedelta
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

import steps  # noqa: E402
from member import read_fields  # noqa: E402
from released_stories import FORM_STORIES, STORIES  # noqa: E402

# Each entry has a reason, and a pattern for "ENTRANCE: STORY: FACT: RELEASED VALUE -> NEW VALUE".
INTENDED = {
    'a change of disks at a terminal records the removal, and the size of the new disk': r'''
        Scan(OfAll)?:\ change:\ (order:.*|action\ 3:.*|medium_removed\#1\S+\ None\ ->.*
                               |upgraded\#1.body.medium.capacity_bytes:\ None\ ->.*)''',
    'the removal in a change of disks by a form has another id':
        r'(Form|Tray):\ change:\ medium_removed\#1.id:.*',
    'the action of a change of disks states where the old disk went':
        r'(Form|Tray):\ change:\ action\ 2:.*\ ->\ .*\ destination=to_stock\ .*',
    'a repair of the storage comes first, with the removal and the disk that went in': r'''
        (Form|Tray):\ repair\ of\ the\ storage:\ (order:.*|action\ 2:.*
            |(medium_removed\#1|repaired\#1.body.installed)\S+\ None\ ->.*
            |repaired\#..body.operation:.*|repaired\#2.body.part:\ new\ ->\ None)''',
    'a wipe gets no serial number that nobody has stated':
        r'\w+:\ unnumbered\ wipe:\ data_erased\#1.body.medium.serial:\ WD\S+\ ->\ None',
    'trac scan serves the request for which a device is reserved': r'''
        (Scan(OfAll)?|Pipe):\ (requests?|partner):
        \ (made_available\#..body.(need|person|prescriber|public):.*|action\ \d+:\ given.*
          |(step|text)\ of\ a\ request.*(made_available|ID)\#?.?:.*)''',
    'trac scan stores placements, as other entrances do':
        r'(Scan(OfAll)?|Pipe):[\w\ ]+:\ placement\ \S+\ None\ ->.*',
    'a departure stores no placement if it has nothing to clear':
        r'Pipe:\ sale:\ placement\ \S+\ \w+\ [|\ ]+0\ ->\ None',
    'a hand-back serves no request': r'''
        CommandOfKinds:\ hand-back:\ (made_available\#2.body.(need|person|prescriber|public):.*
            |(step|text)\ of\ a\ request.*made_available\#2:.*)''',
}
ALL_STORIES = STORIES | FORM_STORIES
# The members of an event in JSON that its entry contains.
SIGNED = ('kind', 'time', 'commune', 'lot', 'operator', 'agreement', 'envelope', 'body')
ROWS = {
    'placement': 'SELECT lower(hex(event)), device, shelf, due, reserved_for, is_undone '
                 'FROM placements',
    'note': 'SELECT device, text, day FROM notes',
    'text of a request': "SELECT topic || ' ' || key, value FROM saved_answers "
                         "WHERE topic LIKE 'request-%'",
    'step of a request': "SELECT name, value FROM facts WHERE name LIKE 'request/%'",
    'action': 'SELECT seq, kind, worker, subject, person, answers, hand_over, '
              'lower(hex(substr(events, 1, 16))), length(events) / 16 FROM actions',
}


def name_things(story):
    """Returns the serial number of each device and disk of a story."""
    number = list(ALL_STORIES).index(story)
    return ({letter: f'5CG{number:02}7{letter * 3}7' for letter in 'ABC'}
            | {disk: f'WD-WX{number:02}AE{disk[1] * 4}' for disk in ('d1', 'd2')})


def flatten(value, path):
    if not isinstance(value, dict | list):
        return {} if value is None else {path: value}
    members = value.items() if isinstance(value, dict) else enumerate(value)
    return {key: leaf for name, member in members
            for key, leaf in flatten(member, f'{path}.{name}').items()}


def decode(message):
    """Returns the values of each field of a protobuf message, by its number."""
    fields = defaultdict(list)
    for number, value in read_fields(message):
        fields[number].append(value)
    return fields


def read_envelopes(bundle):
    """Returns the fields of each event that JSON omits, by its id (proto/wire/bundle.proto)."""
    events = [decode(decode(entry)[2][0]) for log in decode(bundle)[4] for entry in decode(log)[3]]
    return {event[1][0].hex(): {'zone': event[3], 'device': list(map(repr, event[6])),
                                'estimated': event[18]} for event in events}


def sort_answers(cell):
    return ' '.join(sorted(str(cell).split('\t')))


class Observer:
    """Reads what a workshop has recorded since the last call, as facts with a name and a value."""

    def __init__(self, taker):
        self.taker, self.rows = taker, set()
        self.size = taker.trac('status')['own_size']
        self.read_rows()

    def read_rows(self):
        path = f'file:{self.taker.shop.home}/bench/private.db?mode=ro'
        with contextlib.closing(sqlite3.connect(path, uri=True)) as db:
            rows = {(table, *row) for table, query in ROWS.items() for row in db.execute(query)}
        rows, self.rows = rows - self.rows, rows
        first = min((row[1] for row in rows if row[0] == 'action'), default=0)
        return {f'{table} {key - first + 1 if table == "action" else key}':
                ' | '.join(map(sort_answers, rest)) for table, key, *rest in sorted(rows)}

    def read_history(self, reference):
        """Returns that event and the others of its device, by their references."""
        bundle = next(self.taker.paths)
        shown = self.taker.trac('show', '--detail', '--proof', str(bundle), reference)
        envelopes = read_envelopes(bundle.read_bytes())
        events = shown['other'] + [one for device in shown['devices'] for one in device['events']]
        return {one['reference']: one | {'envelope': envelopes[one['id']]} for one in events}

    def read_events(self):
        start, self.size = self.size, self.taker.trac('status')['own_size']
        references = [f'shop/{index}' for index in range(start, self.size)]
        events = {}
        for reference in references:
            events |= {} if reference in events else self.read_history(reference)
        return [events[reference] for reference in references]

    def read_facts(self):
        facts, names, kinds = {}, {}, Counter()
        events = self.read_events()
        for event in events:
            kinds[event['kind']] += 1
            name = names[event['id']] = f'{event["kind"]}#{kinds[event["kind"]]}'
            age = datetime.fromisoformat(event['recorded']) - datetime.fromisoformat(event['time'])
            event['time'] = 'now' if age < timedelta(seconds=30) else event['time']
            facts |= flatten({key: event.get(key) for key in SIGNED}, name)
            facts |= {name + '.id': event['id'].upper()} if self.taker.has_derived_ids else {}
        facts['order'] = ' '.join(names.values())
        text = json.dumps(facts | self.read_rows())
        return json.loads(re.sub('[0-9a-f]{32}', lambda found: names.get(found[0], 'ID'), text))


def play_story(taker, story):
    """Returns the replies of the entrance, and the refusal that has ended the story."""
    names, facts = name_things(story), {}
    taker.ids = (f'{story} {number}' for number in itertools.count())
    for name in sorted(set(re.findall(r'\$(r\d)', ALL_STORIES[story]))):
        names[name] = taker.add_request(f'{story} {name}')
    for number, step in enumerate(steps.read_story(ALL_STORIES[story], names), 1):
        try:
            replies = taker.take(step)
        except AssertionError as error:
            return facts | {f'refusal of step {number}, {step.action}': f'{error}'[:1200]}
        if replies:
            facts[f'replies to step {number}, {step.action}'] = ' '.join(replies)
    return facts


def play(kind, programs, template, folder):
    """Returns the facts of each story."""
    taker = kind(programs, folder)
    shutil.copytree(template, folder, dirs_exist_ok=True)
    try:
        taker.start()
        taker.trac('record', 'donation_announced', f'serial={name_things("shipment")["B"]}',
                   'maker=HP', 'donor=21310555400017', 'donor_type=local_authority', 'count=1',
                   f'date={steps.FIRST_DAY}')
        observer = Observer(taker)
        return {story: play_story(taker, story) | observer.read_facts()
                for story in (ALL_STORIES if issubclass(kind, steps.Form) else STORIES)}
    finally:
        taker.stop()


def list_differences(kind, old, new):
    for story in old:
        facts = old[story] | new[story]
        refusals = [fact for fact in facts if fact.startswith('refusal')]
        for fact in refusals or facts:
            before, after = old[story].get(fact), new[story].get(fact)
            if before != after or refusals:
                yield f'{kind.__name__}: {story}: {fact}: {before} -> {after}'


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('released', help='the directory of the released programs')
    parser.add_argument('programs', help='that of this tree')
    parser.add_argument('template', help='contains the home of "shop", which has never run, and'
                        ' a USB drive with the logs of its network')
    parser.add_argument('entrances', nargs='*', help='classes of steps.py; the default is all')
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the nodes, too
    taken = {line.split()[0] for text in ALL_STORIES.values()
             for line in text.strip().splitlines()}
    assert set(steps.ACTIONS) - taken == {'replaced'}, 'an action has no story'
    reasons, compared = Counter(), 0
    with tempfile.TemporaryDirectory(prefix='released-') as work:
        for kind in [getattr(steps, name) for name in args.entrances] or steps.TAKERS:
            old, new = (play(kind, programs, args.template, Path(work, kind.__name__ + side))
                        for side, programs in (('-old', args.released), ('-new', args.programs)))
            compared += sum(map(len, old.values()))
            for difference in list_differences(kind, old, new):
                reason = next((reason for reason, pattern in INTENDED.items()
                               if re.fullmatch(pattern, difference, re.X)), None)
                reasons[reason] += 1
                if not reason:
                    print(difference, flush=True)
    unintended = reasons.pop(None, 0)
    for reason in INTENDED:
        print(f'{reasons[reason]} intended: {reason}')
    print(f'{compared} facts compared, {unintended} unintended differences')
    sys.exit(unintended > 0)


if __name__ == '__main__':
    main()
