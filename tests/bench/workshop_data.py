"""The records of an invented workshop, for workshop.py.

Each device has six events, spread over the last 300 days. Nine devices in ten are sold to a named
buyer, and the tenth stays in stock. One in 500 leaves after a failed erasure. A lot has 50 devices
and a donor 200, except for the first donor, who gives 2,000. Three models in ten contain a word
that stays at the workshop. A workshop of any size has 500 requests, of which 400 are met.
"""
import hashlib
import json
import time

DAY = 86400
START = int(time.time()) // DAY * DAY - 310 * DAY + DAY // 2
LARGE_DONOR, LARGE_DONATION = '21310395500018', 2000
QUIET_MONTH = '2024-02'  # has two devices in a workshop of any size
FIRST_NAMES = ('Aline Karim Fatou Jean Marie Yann Lea Omar Chloe Hugo Ines Paul Nadia Louis Sofia '
               'Malik Emma Theo Awa Luc').split()
SYLLABLES = 'ber mar dup gui tre que len mor van dal rou fon cha lam bou ker nic ol ant et'.split()
MODELS = [('HP', 'EliteBook 840 G5'), ('HP', 'HP ProBook 450 G6'), ('Dell', 'Latitude 5490'),
          ('Lenovo', 'ThinkPad T480'), ('Dell', 'OptiPlex 3060'), ('Lenovo', 'ThinkPad L380'),
          ('Acer', 'TravelMate P259-G2-M'), ('Asus', 'VivoBook_ASUSLaptop X512DA'),
          ('Lenovo', 'ThinkPad X270 clavier neuf'), ('HP', 'ProDesk 400 G5 sans chargeur')]
REQUESTS, REQUESTS_MET = 500, 400
RESULTS = 'power:success,display:success,keyboard:success'


def serial(i):
    return '5CG%07d%s' % (i * 7919 % 9999991, 'KMNPRTVW'[i % 8])


def surname(i):
    return ''.join(SYLLABLES[i // 20 ** k % 20] for k in range(4)).capitalize()


def person(i):
    return FIRST_NAMES[i * 7 % 20] + ' ' + surname(i)


def lot(i):
    return 'don %s %d' % (surname(i // 50 + 80000), i // 50)


def with_check_digit(digits):
    total = sum(sum(divmod(int(d) * (2 - k % 2), 10)) for k, d in enumerate(reversed(digits)))
    return digits + str(-total % 10)


def donor(i):
    if i < LARGE_DONATION:
        return LARGE_DONOR
    return with_check_digit(with_check_digit('%08d' % (21300000 + i // 200)) + '0001')


def event_id(i, step):
    return hashlib.md5(b'%d.%d' % (i, step)).hexdigest()


def is_sold(i):
    return i % 10 != 9


def history(i, arrival):
    """Returns the six events of device i, which arrives at that Unix time."""
    maker, model = MODELS[i // 5 % 10]
    disk = {'medium.serial': 'S4EUNX%08d' % i, 'medium.type': 'ssd'}
    operator = 'p-%06d' % (100 + i % 12)
    events = [
        dict(kind='received', origin='external', donor_type='local_authority', donor=donor(i),
             device_type='laptop', model=model, lot=lot(i), sensitivity='personal_data',
             operator=operator),
        dict(disk, kind='identified', device_type='laptop', brand=maker, model=model,
             cpu='Intel Core i5-8350U', memory='8'),
        dict(disk, kind='data_erased', level='purge', technique='block_erase', tool='nwipe',
             verification='full', verification_result='success', operator=operator,
             result='failure' if i % 500 == 7 else 'success'),
        dict(kind='tested', grid='standard', grid_version='1', functions_expected='3',
             results=RESULTS, operator=operator),
        dict(kind='refurbished_declared', in_france='yes', warranty_months='6'),
        dict(kind='made_available', mode='solidarity_sale', recipient_type='final_user',
             public='low_income', department='31', price='80', person=person(i))
        if is_sold(i) else dict(kind='stocked', place='shop')]
    for step, event in enumerate(events):
        date = time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(arrival + step * DAY))
        event.update(serial=serial(i), maker=maker, date=date, id=event_id(i, step))
    return events


def arrival_of(i, size):
    return START + i * 300 // size * DAY


def need(number):
    return 'n-%012d' % number


def request(number, arrival):
    return dict(kind='need_requested', need=need(number), device_type='laptop',
                public='low_income',
                date=time.strftime('%Y-%m-%d', time.gmtime(arrival)))


def write_events(size, out):
    """Writes the input of trac record -."""
    quiet = int(time.mktime(time.strptime(QUIET_MONTH + '-10', '%Y-%m-%d')))
    # The requests are spread over the whole period. The sales of those devices meet the first 400.
    needs = {2 + (size - 10) // REQUESTS * k // 10 * 10 + k % 7: k for k in range(REQUESTS)}
    for i, k in needs.items():
        out.write(json.dumps(request(k, arrival_of(i, size))) + '\n')
    for i in range(size):
        events = history(i, quiet if i < 2 else arrival_of(i, size))
        if needs.get(i, REQUESTS) < REQUESTS_MET:
            events[-1]['need'] = need(needs[i])
        out.write(''.join(json.dumps(event) + '\n' for event in events))


def write_stored_files(size, directory):
    """Writes one file for each device, as imports of wipe logs leave them."""
    directory.mkdir(mode=0o700, exist_ok=True)
    for i in range(size):
        text = ('the wipe log of %s\n' % serial(i)).encode()
        (directory / hashlib.sha256(text).hexdigest()).write_bytes(text)


def write_bench_files(size, directory, member):
    """Writes notes, donors' names and three actions a device, as files of an older version.

    tracd migrates them at its first start, which is much faster than entering each action.
    """
    with open(directory / 'notes', 'w') as out:
        out.writelines('2026-06-01\t%s\trayure sur le capot, chargeur manquant\n' % serial(i)
                       for i in range(0, size, 3))
    with open(directory / 'people', 'w') as out:
        out.writelines('p-%06d %s\n' % (100 + i, person(i + 70000)) for i in range(size // 20))
    with open(directory / 'acts', 'w') as out:
        for i in range(size):
            last = (('sold', '@' + event_id(i, 5), '') if is_sold(i)
                    else ('stored', '', 'place=shop'))
            actions = [('tested', '', 'results=' + RESULTS), ('ready', '', 'in_france=yes'), last]
            for step, (kind, buyer, answers) in enumerate(actions, 3):
                out.write('%d\tLea\t%s\t%s\t%s/%d\tlaptop=%s\t%s\t%s\n' % (
                    arrival_of(i, size) * 1000, event_id(i, step), kind, member,
                    REQUESTS + 6 * i + step, serial(i), buyer, answers))
