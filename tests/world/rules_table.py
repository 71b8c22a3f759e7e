"""Rows for each code of a warning: a short history, a step, and the verdict on that step.

Each step is on the day after the one before it, unless it has day=N. In its words, @ is the device,
# another device, $ a disk, % a request, and & a suffix that makes a name or an id unique. A step of
another workshop begins with its name and a colon. One that begins with "review:" is refused, and
waits in review.
"""
from typing import NamedTuple

NOTICE = 'notice'  # It is recorded, with the warning.
RISK = 'risk'  # A form asks for a confirmation, and a program is only told.
CONTRADICTION = 'contradiction'  # It is recorded only with a confirmation.
ERROR = 'error'  # No confirmation helps.


class Row(NamedTuple):
    code: str
    verdict: str
    history: list
    step: str
    node: str = 'alpha'


ARRIVAL = 'maker=HP device_type=laptop donor_type=company'
PUBLIC_ARRIVAL = ('received @ maker=HP device_type=laptop donor_type=local_authority'
                  ' donor=21310555400017 lot=L-@')
WIPE = 'medium.type=hdd technique=overwrite tool=nwipe verification=no_verification result=success'
HOUSEHOLD = 'recipient_type=final_user public=low_income'
RECYCLED = 'recycled @ recipient=ecologic waste_code=160214'
HERE = [f'received @ {ARRIVAL} lot=L-@']
WIPED = [*HERE, f'wiped @ {WIPE}']
READY = [*WIPED, 'tested @ failed=0', 'ready @']
OTHER_READY = [step.replace('@', '#') for step in READY]
GIVEN = [*READY, f'given @ {HOUSEHOLD}']
LENT = [*READY, f'lent @ {HOUSEHOLD}']
AT_BETA = [f'beta: {step}' for step in READY]
SHIPPED = [*AT_BETA, 'beta: sent @ recipient=alpha nature=ownership']
TWO_DISKS = [*HERE, 'disk_changed @ destination=to_stock part=used']
GRADED = [*HERE, 'graded @ grade=a id=grade&']

ROWS = [
    Row('already_gone', CONTRADICTION, GIVEN, RECYCLED),
    Row('held_elsewhere', CONTRADICTION, AT_BETA, f'given @ {HOUSEHOLD}'),
    Row('never_received', CONTRADICTION, [], RECYCLED),
    Row('already_here', CONTRADICTION, HERE, f'received @ {ARRIVAL}'),
    Row('never_left', CONTRADICTION, HERE, 'returned @ reason=after_sales'),
    Row('not_erased', RISK, HERE, f'given @ {HOUSEHOLD}'),
    Row('below_level', RISK,
        [f'{PUBLIC_ARRIVAL} sensitivity=personal_data', f'wiped @ {WIPE.replace("hdd", "ssd")}'],
        f'given @ {HOUSEHOLD}'),
    Row('locked', RISK, [*READY, 'locked @ lock=mdm'], f'given @ {HOUSEHOLD}'),
    Row('not_working', CONTRADICTION, [*WIPED, 'tested @ failed=power'], 'ready @'),
    Row('leaves_again', CONTRADICTION, [*READY, f'given @ {HOUSEHOLD} day=20'], RECYCLED),
    Row('over_price_cap', RISK, [PUBLIC_ARRIVAL, *READY[1:]],
        f'sold @ price_cents=250,00 {HOUSEHOLD}'),
    Row('wrong_reason', CONTRADICTION, GIVEN, 'returned @ reason=found'),
    Row('still_away', CONTRADICTION, LENT, f'received @ {ARRIVAL}'),
    Row('open_shipment', CONTRADICTION, SHIPPED, f'received @ {ARRIVAL}'),
    Row('repeated', CONTRADICTION, [*HERE, 'graded @ grade=a day=3'], 'graded @ grade=a'),
    Row('reserved', CONTRADICTION, [*READY, 'reserved @ need=%'],
        f'given @ {HOUSEHOLD} need= person=Zoe_Autre&'),
    Row('request_met', CONTRADICTION, [*OTHER_READY, f'given # {HOUSEHOLD} need=%', *READY],
        f'given @ {HOUSEHOLD} need=%'),
    Row('request_taken', CONTRADICTION, [*OTHER_READY, 'reserved # need=%', *READY],
        f'given @ {HOUSEHOLD} need=%'),
    Row('may_replace', CONTRADICTION,
        [*OTHER_READY, f'given # {HOUSEHOLD} person=Ana_Exemple&', 'returned # reason=after_sales',
         *READY], f'given @ {HOUSEHOLD} person=Ana_Exemple&'),
    Row('unknown_request', CONTRADICTION, [*OTHER_READY, 'reserved # need=%', *READY],
        f'given @ {HOUSEHOLD} need=n-0123456789ab'),
    Row('not_refurbished', NOTICE, WIPED, 'ready @'),
    Row('over_value_limit', NOTICE, [],
        'donation_announced @ maker=HP donor_type=state donor=21310555400017 count=1'
        ' device_type=laptop unit_value_cents=40000'),
    Row('unknown_event', ERROR, [],
        'corrected reason=did_not_occur target=0198f6a2c4007a10b1c2d3e4f5061728 id=undo&'),
    Row('already_undone', ERROR, [*GRADED, 'corrected reason=did_not_occur target=grade&'],
        'corrected reason=did_not_occur target=grade&'),
    Row('unrelated_replacement', ERROR, [*GRADED, f'received # {ARRIVAL} id=other&'],
        'corrected reason=incorrect_data target=grade& replacement=other&'),
    Row('replaced_number', ERROR, [*SHIPPED, 'arrived @', 'edit @ serial=#'],
        f'received @ {ARRIVAL}'),
    Row('not_counted', CONTRADICTION, AT_BETA, 'graded @ grade=a'),
    Row('disputed', CONTRADICTION, AT_BETA, f'received @ {ARRIVAL}'),
    Row('revoked_recipient', CONTRADICTION, HERE, 'sent @ recipient=gone nature=ownership'),
    Row('unknown_recipient', CONTRADICTION, HERE, 'sent @ recipient=betta nature=ownership'),
    Row('other_maker', CONTRADICTION, HERE, f'received @ {ARRIVAL.replace("HP", "Dell")}'),
    Row('ambiguous_disk', NOTICE, TWO_DISKS, f'wiped @ {WIPE.replace("hdd", "other")}'),
    Row('old_disk_unknown', NOTICE, WIPED,
        'upgraded @ component=disk before_bytes=500GB after_bytes=256GB part=new'),
    Row('storage_repaired', ERROR, WIPED, 'repaired @ operation=storage'),
    Row('not_checked', NOTICE, HERE, RECYCLED, node='new'),
    Row('foreign_disk', CONTRADICTION,
        [f'received # {ARRIVAL}', f'wiped # {WIPE} medium.serial=$', *HERE],
        f'wiped @ {WIPE} medium.serial=$'),
    Row('device_as_disk', CONTRADICTION, [f'received # {ARRIVAL}', *HERE],
        f'wiped @ {WIPE} medium.serial=#'),
    Row('foreign_asset_tag', CONTRADICTION,
        [f'received # {ARRIVAL} donor=35600000000048 asset_tag=INV-$'],
        f'received @ {ARRIVAL} donor=35600000000048 asset_tag=INV-$ scope=35600000000048'),
    Row('not_arrived', CONTRADICTION, [], 'graded @ grade=a'),
    Row('similar_number', CONTRADICTION, [f'received @O {ARRIVAL}'], 'report @0'),
    Row('similar_number', CONTRADICTION, [f'received @QK {ARRIVAL}'], 'report @QR'),
    Row('similar_number', CONTRADICTION, [f'received @NM {ARRIVAL}'], 'report @MN'),
    Row('similar_number', CONTRADICTION, [f'received @ {ARRIVAL}'], 'report @4'),
    Row('behind_review', CONTRADICTION, [*READY, 'review: returned @ reason=after_sales'],
        f'given @ {HOUSEHOLD}'),
    Row('arrival_implied', NOTICE, SHIPPED, 'graded @ grade=a'),
    Row('already_gone', CONTRADICTION, [*READY, f'lent @ {HOUSEHOLD} person=Anne_Roux&'],
        f'given @ {HOUSEHOLD} person=Paul_Blanc'),
    Row('already_here', CONTRADICTION, [f'received @ {ARRIVAL} day=9'], f'received @ {ARRIVAL}'),
    Row('still_away', CONTRADICTION, [*READY, 'sent @ recipient=beta nature=ownership'],
        f'received @ {ARRIVAL}'),
    Row('disputed', CONTRADICTION, [f'beta: received @ {ARRIVAL} day=9'], f'received @ {ARRIVAL}'),
    Row('not_arrived', CONTRADICTION, [], 'returned @ reason=loan_ended'),
    Row('already_gone', CONTRADICTION, GIVEN, RECYCLED, node='new'),
]
