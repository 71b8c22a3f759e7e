#!/usr/bin/python3
"""Uses the history of actions through the pages. Usage: history.py PROGRAMS HOME"""
import re
import sys

from driver import Workshop
from operations import Arrival, Sale


def record(shop, kind, number, name):
    operation = kind(shop, number)
    operation.name = name
    operation.complete()
    return operation


def found(shop, question):
    return [re.search(r'5CG\w+', action)[0] for action in shop.actions_of(question)]


def check_names(shop):
    gift = record(shop, Arrival, 1, 'Le Guével')
    sale = record(shop, Sale, 2, 'Guével')
    short = record(shop, Sale, 3, 'Li')
    again = record(shop, Arrival, 4, 'Le Guével')
    assert found(shop, 'guevel') == [again.serial, sale.serial, gift.serial]
    assert found(shop, "où est l'ordinateur de Yann Guével ?") == [sale.serial]
    assert found(shop, 'Li') == [short.serial]
    assert found(shop, 'Anne Li') == []
    offered = re.findall(r'<option value="([^"]*)" data-said',
                         shop.get('/device/5CG00009AZ?act=received'))
    assert offered == ['Anne Le Guével'], offered


def check_undo(shop):
    gift = record(shop, Arrival, 5, 'Morvan')
    for is_undone in True, False, True:
        assert shop.post('/undo', {'act': shop.offered_undo(), 'back': '/'})
        assert ('class="undone"' in shop.actions_of('Morvan')[0]) == is_undone
        assert (gift.serial in shop.output('stock').stdout) != is_undone
    # A browser that sends the old form again must not bring the device back.
    gift.complete()
    assert gift.serial not in shop.output('stock').stdout
    assert len(shop.actions_of('Morvan')) == 1


def check_invalid_name(shop):
    gift = Arrival(shop, 6)
    gift.name = 'x' * 300
    assert not gift.perform() and not shop.events(gift.serial, 'received')


def main(programs, home):
    shop = Workshop(programs, home)
    try:
        shop.start_web()
        check_names(shop)
        check_undo(shop)
        check_invalid_name(shop)
    finally:
        shop.kill_clients()


if __name__ == '__main__':
    main(*sys.argv[1:])
