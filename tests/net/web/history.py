#!/usr/bin/python3
"""Imports are in the history, and Undo names later events. Usage: history.py PROGRAMS HOME"""
import re
import subprocess

from pages import expect, run, text

LIST = ('kind,serial,maker,donor_type,origin,date\n'
        'received,5CG1000AA1,HP,school,external,2026-02-01\n'
        'received,5CG2000BB2,HP,school,external,2026-02-01\n'
        'received,5CG3000CC3,HP,school,external,someday\n')


def rows(shop):
    return re.findall(r'<li data-action.*?</li>', shop.get('/acts'), re.S)


def button(row):
    return {'act': re.findall(r'name="act" value="(\w+)"', row)[-1], 'back': '/acts'}


def said(shop, path=None):
    return re.search(r'<div id="said".*?</div>', shop.get(path or shop.landing), re.S)[0]


def bar(shop, path=None):
    return text(said(shop, path))


def held(shop):
    return shop.query('stock')['held']


def check_import(shop):
    path = shop.write('dons.csv', LIST)
    for _ in range(2):
        shop.output('import', path)
    assert len(rows(shop)) == 1
    expect('Import of dons.csv, 2 records', text(rows(shop)[0]))
    shop.post('/import/decide', {'which': '1', 'date': '2026-02-02'})
    assert held(shop) == 3
    for _ in range(2):  # The bar survives a reload, but is on no later page.
        expect('Answer to a question about the import of dons.csv, 1 record', bar(shop))
    for path in '/devices?q=Durand', '/device/5CG1000AA1', '/', shop.landing:
        assert not bar(shop, path), path
    assert shop.post('/undo', button(rows(shop)[0]))
    assert held(shop) == 2


def check_dependents(shop):
    shop.record({'kind': 'stocked', 'serial': '5CG2000BB2', 'maker': 'HP', 'place': 'shop'})
    undo = button(rows(shop)[1])
    question = shop.submit('/undo', undo)
    expect('1 later record relies on it', question)
    assert '5CG2000BB2' in question and '5CG1000AA1' not in question and held(shop) == 2
    assert shop.post('/undo', dict(undo, sure='1'))
    assert '5CG1000AA1' not in shop.trac('stock')
    assert re.fullmatch(r'Undone at \S+ Import of dons.csv, 2 records Restore', bar(shop))
    assert shop.post('/undo', button(said(shop)))
    assert re.fullmatch(r'Restored at \S+ Import of dons.csv, 2 records Undo', bar(shop))
    assert held(shop) == 2
    expect('1 later record relies on it',
           shop.submit('/undo', button(said(shop))))


def check_killed(shop):
    """The line of a killed import has exactly its new events, wherever the kill lands."""
    def write_list(name, count):
        return shop.write(name, LIST.split('\n')[0] + ''.join(
            '\nreceived,8CC%07dX,HP,school,external,2026-02-01' % (n * 7919) for n in range(count)))
    shop.trac('import', write_list('few.csv', 5))
    before = held(shop)
    size = shop.query('status')['own_size']
    shop.command = shop.spawn(shop.argv('import', write_list('many.csv', 4000)),
                              stdout=subprocess.DEVNULL)
    while shop.query('status')['own_size'] == size:
        assert shop.command.poll() is None
    shop.command.kill()
    shop.command.wait()
    while True:  # tracd may still be recording the last batch
        added = held(shop) - before
        line = text(rows(shop)[0])
        if held(shop) == before + added:
            break
    expect(f'Import of many.csv, {added:,} records', line)
    assert shop.post('/undo', button(rows(shop)[0]))
    assert held(shop) == before


run(check_import, check_dependents, check_killed)
