"""Stories that take every action. See read_story() in steps.py.

A capital letter is a device, $d1 is a disk, and $r1 is a request for equipment. Another workshop
has shipped the device A of the story "shipment".
"""
ARRIVAL = 'maker=HP origin=external donor_type=company device_type=laptop'
WIPE = 'level=clear technique=overwrite tool=nwipe verification=full'
HOUSEHOLD = 'recipient_type=final_user public=low_income department=31'


def prepare(devices):
    return f'''received {devices} {ARRIVAL}
               wiped {devices} {WIPE} medium.type=hdd result=success
               tested {devices} failed=0
               ready {devices} warranty_months=6'''


STORIES = {
    'work': f'''
        received A {ARRIVAL} donor=21310555400017 sensitivity=personal_data
        described A device_type=laptop brand=HP model=ProBook medium.serial=$d1 medium.type=ssd
        sorted A decision=reuse
        locked A lock=firmware_password
        unlocked A lock=firmware_password
        wiped A {WIPE} medium.serial=$d1 medium.type=ssd result=failure
        wiped A {WIPE} medium.serial=$d1 medium.type=ssd result=success
        tested A failed=keyboard,battery
        repaired A operation=keyboard result=success part=new minutes=20
        upgraded A component=ram before_bytes=4GB after_bytes=8GB
        installed A system=Debian version=12 licence=free_software
        graded A grade=b
        cost A item=part amount_cents=12,50 tax_included=no
        stored A place=shop
        stored A place=storeroom shelf=A1
        tested A failed=0 note=Scratched
        lost A nature=theft''',
    'sale': f'''
        {prepare('A')}
        stored A place=shop shelf=B2
        sold A {HOUSEHOLD} price_cents=80,00 person=Diallo prescriber=CCAS household_commune=31555
        taught A people=2 minutes=45 type=first_steps frame=at_delivery
        returned A reason=after_sales
        repaired A operation=display result=success
        handed_back A''',
    'loan': f'''
        {prepare('A')}
        stored A place=shop shelf=C3
        lent A {HOUSEHOLD}
        returned A reason=loan_ended
        wiped A {WIPE} medium.type=hdd tool=shred result=success
        rented A {HOUSEHOLD} due=2026-09-30
        returned A reason=loan_ended shelf=C4
        wiped A {WIPE} medium.type=hdd tool=dd result=success
        sold_dear A recipient_type=public_body public=everyone department=31 price_cents=400,00''',
    'request': f'''
        {prepare('A B')}
        reserved A request=$r1
        unreserved A
        reserved A request=$r2 shelf=D1
        given A {HOUSEHOLD}
        given B {HOUSEHOLD} request=$r1''',
    'requests': f'''
        {prepare('A B')}
        reserved A request=$r1
        reserved B request=$r2
        given A B {HOUSEHOLD}''',
    'partner': f'''
        {prepare('A')}
        reserved A request=$r1
        given A recipient_type=intermediary public=low_income department=31
        passed_on A mode=donation public=low_income department=31''',
    'several': f'''
        received A B C {ARRIVAL} donor=21310555400017
        wiped A B C {WIPE} medium.type=hdd result=success
        stored A B C place=shop shelf=E1
        graded A B C grade=a
        recycled A B C recipient=ecologic waste_code=160214 weight_grams=7kg''',
    'change': f'''
        received A {ARRIVAL}
        described A device_type=laptop medium.serial=$d1 medium.type=hdd
        disk_changed A old_disk=$d1 destination=to_stock part=new medium.serial=$d2 \
            medium.type=ssd before_bytes=500GB after_bytes=256GB''',
    'removal': f'''
        received A {ARRIVAL}
        described A device_type=laptop medium.serial=$d1 medium.type=hdd
        disk_removed A medium.serial=$d1 medium.type=hdd destination=to_stock
        wiped d1 loose=yes {WIPE} medium.type=hdd result=failure
        disk_destroyed d1 loose=yes medium.type=hdd method=shredding result=success
        dismantled A part=ram
        disk_received d2 loose=yes medium.type=hdd donor_type=company''',
    'phone': '''
        received A maker=HP origin=external donor_type=company device_type=smartphone
        reset A medium.type=emmc verification=no_verification result=success''',
    'refusal': f'''
        received A {ARRIVAL}
        refused A reason=too_old sent_back=yes''',
    'shipment': '''
        not_coming B
        arrived A
        stored A place=shop shelf=F1
        sent A recipient=beta nature=possession''',
    'hand-back': f'''
        {prepare('A')}
        given A {HOUSEHOLD}
        returned A reason=after_sales
        reserved A request=$r1
        handed_back A''',
    'unnumbered wipe': f'''
        received A {ARRIVAL}
        described A device_type=laptop medium.serial=$d1 medium.type=hdd
        wiped A {WIPE} medium.type=hdd result=success''',
    'today': f'''
        received A {ARRIVAL} now=yes
        wiped A {WIPE} medium.type=hdd result=success now=yes
        lent A {HOUSEHOLD} now=yes''',
}

# Only the application has these actions and answers.
FORM_STORIES = {
    'several repairs': f'''
        received A B {ARRIVAL} person=Mairie donor=21310555400017
        repaired A operation=keyboard,display,battery result=success part=used minutes=50
        repaired A B operation=sound,ports result=success minutes=15
        edited A model=EliteBook year=2021
        reserved B reserved_for=Benali shelf=G1
        unreserved B''',
    'repair of the storage': f'''
        received A {ARRIVAL}
        described A device_type=laptop medium.serial=$d1 medium.type=hdd
        repaired A operation=keyboard,storage result=success minutes=31 old_disk=$d1 \
            destination=to_stock part=new medium.serial=$d2''',
    'replacement': f'''
        {prepare('A B')}
        stored B place=shop shelf=H1
        sold A {HOUSEHOLD} price_cents=60,00 person=Vasseur warranty_months=12
        returned A reason=after_sales shelf=H2
        replacement B replaces=$A''',
}
