#!/usr/bin/python3 -B
"""Records random histories with returns, corrections and transfers at two workshops. After each
step, the page of the label and the application must agree with `trac show --json` on:

1. where the device is;
2. whether it may hold the data of somebody else;
3. the stages: each has an event that counts, they are in the order of the events, and those that
   the device has not reached come last.

usage: page_laws.py BIN_DIR WORK_DIR PAGES_URL SEED COUNT
"""
import datetime
import html
import random
import re
import sys
import urllib.request

from people_laws import CLEAN, FIRST_DAY, FORGOTTEN, TIMEOUT_S, WORKSHOPS, Network

STEPS = 14
HOUSEHOLD = ('public=low_income', 'department=31')
WORK = [('wiped',), ('wiped',), ('wiped', 'result=failure'),
        ('tested', 'failed=0'), ('tested', 'failed=0'), ('refurbished',), ('refurbished',),
        ('given', *HOUSEHOLD), ('given', *HOUSEHOLD), ('lent', *HOUSEHOLD),
        ('sent', 'nature=possession'), ('lost', 'nature=theft')]
REPAIR = [('repaired', 'operation=keyboard'), ('tested', 'failed=0'),
          ('handed_back',), ('handed_back',), ('wiped',)]
RETURNS = [('returned', f'reason={reason}') for reason in
           ('after_sales', 'after_sales', 'loan_ended', 'delivery_error', 'donated_back')]
EVENTS = {'Received': ('received', 'transfer_received'), 'Returned': ('returned',),
          'Erased': ('data_erased',), 'Repaired': ('repaired',), 'Tested': ('tested', 'failed=0'),
          'Ready': ('refurbished_declared',), 'Handed over': ('made_available',),
          'Handed back': ('made_available',), 'Left': ('transfer_sent', 'lost')}
SYNONYMS = {'Wiped': 'Erased', 'Partly tested': 'Tested', 'On its way': 'Left',
            'Lost or stolen device': 'Left', 'Came back': 'Returned'}
HEADLINES = {'distributed': 'refurbished', 'in_transfer': 'on its way|never arrived',
             'lost': 'reported stolen'}


def read_stages(page):
    """Returns the name of each stage, and its day or None."""
    items = re.search(r'<ol class="steps".*?</ol>', page, re.S)[0]
    stages = []
    for name, day in re.findall(r'<li[^>]*>([^<]*)(?:<small>([^<]*))?', html.unescape(items)):
        day = re.search(r'\d+', day)
        stages.append((SYNONYMS.get(name.strip(), name.strip()), day and int(day[0])))
    return stages


def follow_events(stages, events):
    """Whether the stages that are reached come first, and in the order of their events."""
    reached = [stage for stage in stages if stage[1]]
    rest = iter(events)
    return stages[:len(reached)] == reached and all(
        any(event['kind'] in EVENTS[name] and int(event['time'][8:10]) == day for event in rest)
        for name, day in reached)


class Device:
    def __init__(self, network, pages, serial):
        self.network, self.pages, self.serial = network, pages, serial
        self.workshop, self.story = WORKSHOPS[0], []
        self.was_clean = False  # when it was last handed over
        self.record(FIRST_DAY, 'received', 'maker=HP', 'type=laptop')
        self.label = network.trac(self.workshop, 'label', serial)['value']

    def run(self, *words):
        done = self.network.shops[self.workshop].output(*words)
        self.story.append(f'{self.workshop} {done.returncode}: '
                          + ' '.join(word for word in words if FORGOTTEN not in word))
        return done.returncode == 0

    def record(self, day, action, *fields):
        return self.run('record', action, self.serial, f'date={day}', f'confirm={FORGOTTEN}',
                        *fields)

    def look_up(self):
        return self.network.trac(self.workshop, 'show', self.serial,
                                 statuses=range(128))['devices'][0]

    def advance(self, chance, day):
        now = self.look_up()
        events = [event for event in now['events']
                  if event['counted'] and 'corrected' not in event['notes']
                  and any(event['kind'] in kinds for kinds in EVENTS.values())]
        other = WORKSHOPS[self.workshop == WORKSHOPS[0]]
        if chance.random() < 0.15 and len(events) > 1 and events[-1]['author'] == self.workshop:
            self.run('undo', events[-1]['reference'], '--yes')
        elif now['state'] == 'in_transfer':
            self.workshop = other if now['holder'] == self.workshop else self.workshop
            self.record(day, 'arrived')
        elif now['state'] == 'lost':
            self.record(day, 'returned', 'reason=found')
        elif now['state'] == 'distributed':
            self.record(day, *chance.choice(RETURNS))
        else:
            action = chance.choice(REPAIR if now['in_repair'] else WORK)
            action += (f'to={other}',) * (action[0] == 'sent')
            if self.record(day, *action) and action[0] in ('given', 'lent'):
                self.was_clean = now['data'] in CLEAN

    def check(self):
        now = self.look_up()
        with urllib.request.urlopen(f'{self.pages}/d/{self.label}?lang=en',
                                    timeout=TIMEOUT_S) as answer:
            public = answer.read().decode()
        application = self.network.shops[self.workshop].get(f'/device/{self.serial}')
        events = [event for event in now['events']
                  if event['counted'] and 'corrected' not in event['notes']]
        stages, own = read_stages(public), read_stages(application)
        is_away = now['state'] in HEADLINES
        is_handed_back = stages[-1][0] == 'Handed back'
        is_clean = self.was_clean if is_handed_back else now['data'] in CLEAN
        headline = re.search('<h1>(.*)</h1>', public)[1]
        laws = {
            'place': re.search(HEADLINES.get(now['state'], 'at a workshop'), headline),
            'departure': is_away == all(day for _, day in stages) == all(day for _, day in own),
            'readiness': ('in stock' in headline) == (not is_away and 'Ready' in dict(own))
            or 'To hand back' in dict(own),
            'public erasure': is_clean == ('No previous data' in public),
            'erasure': is_away or 'To hand back' in dict(own)
            or is_clean == ('To wipe' not in dict(own)),
            'public order': follow_events(stages, events),
            'order': follow_events(own, events),
            'same stages': set(own) <= set(stages),
            'every return': not now['in_repair'] or 'Handed over' in dict(stages),
        }
        broken = [name for name, holds in laws.items() if not holds]
        assert not broken, '\n'.join([f'{broken}: {now["state"]}, {now["data"]}, {headline}',
                                      str(stages), str(own), *self.story])
        return {name for name, day in stages if day}


def main(programs, work, pages, seed, count):
    network, chance, seen = Network(programs, work), random.Random(int(seed)), set()
    try:
        for name in WORKSHOPS:
            network.shops[name].start_web()
        devices = [Device(network, pages, f'5CG{chance.getrandbits(32):08X}')
                   for _ in range(int(count))]
        for step in range(1, STEPS):
            for device in devices:
                device.advance(chance, FIRST_DAY + datetime.timedelta(days=2 * step))
            network.settle()
            for device in devices:
                seen |= device.check()
    finally:
        for shop in network.shops.values():
            shop.kill_clients()
    assert seen == set(EVENTS), f'no page has shown {set(EVENTS) - seen}'


if __name__ == '__main__':
    main(*sys.argv[1:])
