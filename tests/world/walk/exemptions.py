"""Everything that the walker does not try, or does not compare, with the reason.

Add nothing here to make a walk pass. An entry needs a reason in the manual, or a limit of the
product that is stated as such.
"""

# --- offered steps that the walker declines; walk.py prints each with one of these reasons ---

# mistakes.py records false statements, and undoes steps that later ones need. It then corrects
# them. These three reasons concern only the steps that would stay.
ABSENT = 'the device or disk is somewhere else, so the record would be false'
UNTRUE = 'the answers would describe another device, disk or earlier event than the true one'
NEEDED_LATER = 'a later step would have been impossible without this one, or with it'
HIDDEN_DISK = "a second disk that is first recorded after a return is taken for the user's"
OVERLOOKED = 'no rule can see a disk that nobody has recorded, so it must not leave unnoticed'
WIPE_MISREAD = ('a late change leaves an earlier wipe without a number open, which needs a further'
                ' answer (tests/net/erasure/moved-disk.sh)')
NOT_NEW = 'a disk that a report shows unwiped before the date of its fitting is not taken for new'
ONE_STORAGE = 'the storage of a phone is built in'
NO_REPORT = 'a wipe log cannot name a disk that has no serial number'
NOT_A_DISK = 'a device is not received as a loose disk, nor a disk as a device'
STAYS_AWAY = 'a dismantled or recycled device does not return'
MISTAKE_FIRST = ('the step would name the device anew, or settle a dispute, so it is unclear which'
                 ' records it continues')
UNKNOWN_OWNER = ('tracd links a shipped number that nothing shows to be in use, so the real device'
                 ' with that number would need a correction of its own')
TWO_IN_ONE = 'two devices have one number, so the user must first say which of them is meant'
ONE_MISTAKE = 'the walker corrects one mistake about a device before it makes the next'
COPIES_MISTAKE = 'the step copies or corrects the wrong record, so it would need a correction too'
PRIVATE_TERMS = 'only the workshop that served a household knows the terms of a replacement'
OWN_TERMS = 'a replacement has recorded its own copy of the terms, which would need an edit too'
CITED = 'later work cites the return for its disk without a number, and would need new answers'
ORDER_OF_LOG = ('the order of recording decides between the events of one day, and between two'
                ' wipes of one disk')


def depends_on_record(step, mistakes):
    """An arrival copies the agreement of an announcement that an undo has opened again."""
    is_reopened = step.thing in mistakes and mistakes[step.thing].answers['kind'] == 'withdrawn'
    return (step.act in ('replacement', 'handed_back', 'edited', 'confirmed')
            or (step.act == 'received' and is_reopened))


def objection_to_flip(target, is_restore, later):
    """Returns why a step is not undone or restored, or None. The list is about its devices."""
    if is_restore and any('typo' in step.answers for step in later):
        return MISTAKE_FIRST
    if any(step.act == 'renumbered' for step in later):
        return MISTAKE_FIRST
    if later and ({'typo', 'serial'} & set(target.answers) or target.act == 'sent'):
        return MISTAKE_FIRST
    return None


def objection_to_lateness(target, others):
    """Returns why a step is not recorded again after the others of its device, or None."""
    wipes = {'wiped', 'reset', 'imported'}
    if any(one.day == target.day or {one.act, target.act} <= wipes for one in others):
        return ORDER_OF_LOG
    if target.act == 'returned' and any('?' in one.answers.get('medium.serial', '')
                                        for one in others if one.day > target.day):
        return CITED
    if 'amended' in target.answers or target.act == 'sent' or any(
            one.act in ('edited', 'renumbered', 'mistake') or 'typo' in one.answers
            for one in [target, *others]):
        return MISTAKE_FIRST
    return None


# --- entrances ---

def needs_application(step, recorded):
    """Trays, replacements, edits and reports record several events. A found disk is recorded
    with those that are known."""
    return len(recorded.indexes) > 1 or step.act in ('imported', 'delivery_closed', 'edited',
                                                     'disk_found')


def can_state_none(step, entrance):
    """The walk does not give this answer to trac scan, and a list of kinds has no such column."""
    return not (step.answers.get('none_out') and entrance in ('scan', 'import'))


def can_scan(step, event):
    """The walk does not give these fields to trac scan. The dialogue asks for a maker only if the
    number is new, and takes a new number for that of a device."""
    unasked = {'person', 'to_owner', 'discrepancy', 'cancelled', 'sensitivity', 'medium.entry',
               'medium.original'}
    unasked |= {'made_available': {'need', 'warranty_months', 'priority_district',
                                   'charter_signed'},
                'upgraded': {'part'}, 'repaired': {'part'}}.get(event['kind'], set())
    return not (unasked & set(event) or step.thing == 'L' or 'maker' in step.answers)


# --- dates ---
# The nodes exchange their events before work moves to another workshop.

ORDERED = {'imported', 'wiped', 'reset', 'disk_destroyed', 'disk_removed', 'upgraded', 'returned',
           'disk_changed', 'arrived', 'typed_arrival', 'received', 'ready'}


def needs_another_day(step, earlier, is_mistyped):
    """Returns True if nothing in the events would order two steps of one day.

    A loose disk that moves has no shipment to order it. A failed wipe overrides a success of the
    same day, unless both have a time, as two reports do. An arrival is presumed to precede a
    refusal of the same day. A device that is shipped back on the day of a forgotten shipment seems
    to have made only the second journey. A corrected number records typed work again, which changes
    its place beside a report of its day. A report seems to follow another workshop's arrival of its
    day, if that was typed as a gift.
    """
    if any(one.act == 'stranger' or (one.act == 'disk_received' and 'at' in one.answers)
           for one in (step, earlier)):
        return True
    if step.act in ORDERED and earlier.answers.get('result') in ('failure', 'partial'):
        return True
    has_report = any('log' in one.answers for one in (step, earlier))
    if has_report and (step.act == 'typed_arrival' or is_mistyped and step.act != earlier.act):
        return True
    if step.act == 'sent' and earlier.answers.get('origin') == 'network':
        return True
    if step.act in ('wiped', 'reset', 'disk_destroyed') and 'failed' in earlier.answers.get(
            'log', {}).values():
        return True
    return (earlier.act, step.act) == ('refused', 'received')


# --- laws ---

def misrecorded(world):
    """Returns the devices that no list can have right before somebody corrects a mistake."""
    return ({name for thing in world.mistyped() for name in (thing.name, thing.number)}
            | {name for _, name in world.unconfirmed} | world.mistaken()
            | {disk for name in world.mistakes for disk in world.disks if disk[0] in (name, 'N')})


def may_be_withheld(world, open_question):
    """Until a person states which disk was meant, tracd may withhold good news about the device. It
    must still claim nothing false."""
    return {*world.unanswered, open_question} - {None}


def has_comparable_numbers(world):
    """During a dispute, each workshop counts its own version of the history. A wrong record counts
    until it is corrected, and a report under the right number is then about another device."""
    return not (world.unconfirmed or world.mistakes or world.unanswered
                or any(thing.is_corrected_late for thing in world.devices()))


def announced_as(thing):
    """Returns the devices whose lot and agreement may apply to a first arrival. The product
    copies those of a mistyped number into the arrival. Its correction keeps them, because the
    device may well have come in the same delivery."""
    return {thing.name, thing.taken_for}


def is_back_unused(thing):
    """A certificate lists a refused device as sent back, also after a shipment."""
    return thing.place == 'given_back' and not thing.cycle.hand_overs


def needs_alarm(disk):
    """An alarm may end once the donor has the disk again. It cannot follow an unrecorded disk."""
    return not (disk.is_with_donor or disk.is_overlooked() or disk.has_ended_alarm)


# I08s counts the devices that were declared, stored or reserved last, whether or not they are
# ready. It is compared together with I08u. "Ready" itself is compared in I28 and in the lists.
SAME_FATE = {'I08s': 'I08u'}

# A hub learns these from the monthly totals. It is compared once, after all walks of a network.
OF_HOUSEHOLDS = ('I03', 'I03n', 'I25')

# I03n has no truth, because a form offers only the requests that the product holds to be open. It
# is compared with the page of the requests, the report, the API and the hub.
WITHOUT_TRUTH = ('I03n',)

# A disk that a report shows before the typed date of its fitting may have come with the device.
# A certificate may therefore wait until that disk is wiped too (Cycle.seen_early). The required
# level also applies to the last wipe of a fitted disk that was removed again (doc/spec/devices.md).

# "Erased" on a certificate has two bounds (World.certified). A wipe after a hand-over removes the
# donor's data, but the manual does not say whether the certificate then counts the device.
