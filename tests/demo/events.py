#!/usr/bin/python3
"""Invents two years of work for the demo's workshops, up to the present moment.

usage: events.py DIR PERCENT    PERCENT scales the routine work

workshops.tsv             name, commune, SIRET and title of each workshop
donors.tsv                SIRET and name of each donor, whose list is in lists/NAME.csv
PERIOD/NAME.jsonl         the events of a workshop; PERIOD is "past" or "recent"
PERIOD/wipes/, inbox/     nwipe logs of the first workshop, to import or to leave in its inbox
hdparm.txt                the wipe report of the laptop that the demo looks up
summary.json              the dates, and the indicators that a hub must compute for closed months

Workshops report their totals on the 3rd of a month. The past ends on the 1st before the last such
day, and is recorded on the 2nd (past_clock).
All names are fictitious, and no real SIRET begins with 000.
"""
import itertools
import json
import random
import sys
from collections import Counter, defaultdict
from datetime import datetime, timedelta, timezone
from pathlib import Path

# name, title, commune, devices a month
WORKSHOPS = [
    ("exempleville", "Atelier d'Exempleville", "31555", 44),
    ("fictiville", "Recyclerie de Fictiville", "34172", 32),
    ("demo-sur-mer", "Atelier de Démo-sur-Mer", "30189", 24),
    ("port-factice", "Ressourcerie de Port-Factice", "66136", 20),
    ("saint-modele", "Atelier de Saint-Modèle", "81004", 17),
    ("val-imaginaire", "Recyclerie du Val-Imaginaire", "11069", 16),
    ("bourg-specimen", "Atelier de Bourg-Spécimen", "12202", 14),
    ("pic-fictif", "Ressourcerie du Pic-Fictif", "65440", 13),
    ("pont-exemple", "Atelier de Pont-Exemple", "82121", 12),
    ("castel-demo", "Recyclerie de Castel-Démo", "32013", 11),
    ("roc-invente", "Atelier du Roc-Inventé", "46042", 10),
    ("mont-factice", "Ressourcerie du Mont-Factice", "09122", 9),
    ("causse-fictif", "Atelier du Causse-Fictif", "48095", 8),
]
MAIN, PARTNER = "exempleville", "fictiville"
AGREEMENT = {"agreement": "SIEG"}
DEPARTMENT = {name: commune[:2] for name, _, commune, _ in WORKSHOPS}
DONORS = [
    ("Mairie d'Exempleville", "local_authority"),
    ("Exemple Assurances", "company"),
    ("Banque Fictive du Midi", "company"),
    ("Hôpital Imaginaire", "hospital"),
    ("Lycée Jean-Modèle", "school"),
    ("Transports Spécimen", "company"),
]
TOWN, INSURER, BANK, HOSPITAL, SCHOOL, CARRIER = range(len(DONORS))
# type, maker, model, year, processor, memory in GB, weight in grams
MODELS = [
    ("laptop", "HP", "EliteBook 840 G5", 2018, "Core i5-8350U", 8, 1480),
    ("laptop", "Dell", "Latitude 5490", 2018, "Core i5-8250U", 8, 1600),
    ("laptop", "Lenovo", "ThinkPad T480", 2018, "Core i5-8350U", 16, 1580),
    ("laptop", "Dell", "Latitude 7400", 2019, "Core i7-8665U", 16, 1360),
    ("laptop", "HP", "ProBook 450 G7", 2020, "Core i3-10110U", 8, 2000),
    ("desktop", "Dell", "OptiPlex 3070", 2019, "Core i5-9500", 8, 5260),
    ("desktop", "Lenovo", "ThinkCentre M720q", 2019, "Core i3-8100T", 8, 1320),
]
FUNCTIONS = {
    "laptop": "power display keyboard pointer storage memory battery sound wireless ports charger",
    "desktop": "power display storage memory ports wired_network sound",
}
FIRST_NAMES = "Camille Alex Dominique Sacha Charlie Lou Claude Maxime Andréa Noa".split()
SURNAMES = "Exemple Fictif Modèle Spécimen Factice Imaginaire".split()
SEASON = [1, 1.05, 1.1, 1.05, 1.15, 1, .75, .9, 1.35, 1.2, 1.1, .95]

NOW = datetime.now(timezone.utc).replace(microsecond=0)
TODAY = NOW.replace(hour=8, minute=0, second=0)
PAST_END = (NOW - timedelta(2)).replace(day=1, hour=18, minute=0, second=0)
OPEN_MONTH = PAST_END.replace(hour=0)

NWIPE_LOG = """\
{at} Found /dev/sda, ATA, EXAMPLE SSD 256, 256 GB, S/N={disk}
{at}   banner   = nwipe 0.38
{at}   verify   = 1 (last pass)
{at} /dev/sda, sect/blk/dev 512/4096/256060514304
{at} Invoking method 'PRNG Stream' on /dev/sda
{at} Starting pass 1/1, round 1/1, on /dev/sda
{at} 256060514304 bytes written to /dev/sda
{at} Finished pass 1/1, round 1/1, on /dev/sda
{at} Finished final round 1 of 1 on /dev/sda

***** Error Summary *****
!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors
-----
{mark}      sda | {errors} | 0 | 0
*****

***** Drive Status *****
!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number
-----
{mark}      sda |{status}| 290 MB/s | 00:44:00 | EXAMPLE SSD 256/{disk}
-----
[{end:%Y/%m/%d %H:%M:%S}] Total Throughput 290 MB/s, PRNG Stream, 1R+B+VL
*****
"""

dice = random.Random(1)
files = defaultdict(list)
counted = Counter()
numbers = itertools.count(1000)


def siret(number):
    digits = f"{number:08}"
    for suffix in ("0001", ""):     # the check digit of the SIREN, then that of the SIRET
        total = sum(sum(divmod(int(d) * (2 - i % 2), 10)) for i, d in enumerate(digits[::-1]))
        digits += f"{-total % 10}{suffix}"
    return digits


def period(time):
    return "past" if time < PAST_END else "recent"


class Device:
    """Each method advances the device's clock and records a step, unless that is in the future."""

    def __init__(self, workshop, donor, arrival, model=None, serial=None):
        self.workshop, self.donor, self.time = workshop, donor, arrival
        self.type, self.maker, self.model, *self.hardware = model or dice.choice(MODELS)
        number = f"{next(numbers)}{''.join(dice.choices('CDFKMNRTVWX', k=3))}"
        self.serial, self.disk = serial or f"DEMO{number}", f"SSD{number}"
        self.lot = {"lot": f"LOT-{arrival:%y%m%d}"} if donor == TOWN else {}

    def advance(self, days):
        self.time += timedelta(days, minutes=dice.randint(10, 50))

    def record(self, days, kind, indicators=(), **fields):
        self.advance(days)
        if self.time <= NOW:
            event = dict(kind=kind, date=f"{self.time:%FT%TZ}", serial=self.serial,
                         maker=self.maker, **fields)
            files[f"{period(self.time)}/{self.workshop}.jsonl"].append(json.dumps(event))
            counted.update(indicators if self.time < OPEN_MONTH else ())
        return self

    def announce(self):
        """Adds the device to its donor's list."""
        rows = files[f"lists/{DONORS[self.donor][0]}.csv"]
        if not rows:
            rows.append("kind,count,date,donor_type,sensitivity,serial,maker,model,device_type,lot")
        rows.append(f"donation_announced,1,{self.time - timedelta(7):%F},{DONORS[self.donor][1]},"
                    f"standard,{self.serial},{self.maker},{self.model},{self.type},"
                    + self.lot.get("lot", ""))
        return self

    def receive(self):
        year, cpu, memory, grams = self.hardware
        self.record(0, "received", ["I01"], origin="external", donor=siret(self.donor + 1),
                    donor_type=DONORS[self.donor][1], device_type=self.type,
                    in_service_on=year, sensitivity="standard", **self.lot,
                    **(AGREEMENT if self.workshop == MAIN else {}))
        self.record(0, "identified", device_type=self.type, brand=self.maker, year=year,
                    model=self.model, cpu=cpu, memory=memory, weight_grams=grams,
                    medium=f"{self.disk}:ssd:256GB")
        return self.record(0, "audited", decision="reuse") if self.workshop == MAIN else self

    def wipe(self, days, **fields):
        return self.record(days, "data_erased", medium=f"{self.disk}:ssd:256GB", level="purge",
                           technique="block_erase", tool="hdparm", verification="full",
                           verification_result="success", result="success", **fields)

    def wipe_with_log(self, days, fails=False, directory=None):
        self.advance(days)
        end = self.time.astimezone()
        files[f"{directory or period(self.time) + '/wipes'}/{self.serial}.log"] = [NWIPE_LOG.format(
            at=f"[{end - timedelta(minutes=44):%Y/%m/%d %H:%M:%S}]  notice:", end=end,
            disk=self.disk, mark="!" if fails else " ", errors=2 if fails else 0,
            status="-FAILED-" if fails else " Erased ")]
        return self

    def test(self, days, broken=None):
        results = [f"{name}:{'failure' if name == broken else 'success'}"
                   for name in FUNCTIONS[self.type].split()]
        return self.record(days, "tested", grid="standard", grid_version=1,
                           functions_expected=len(results), results=results)

    def refurbish(self, days):
        self.test(days)
        return self.record(0, "refurbished_declared", ["I02"], warranty_months=12, in_france="yes")

    def hand_over(self, days, mode=None, public=None):
        mode = mode or dice.choice(["donation", "solidarity_sale"])
        public = public or ("low_income" if dice.random() < .62 else "everyone")
        fields = dict(price=60) if mode == "solidarity_sale" else {}
        if self.workshop == MAIN:
            fields["person"] = f"{dice.choice(FIRST_NAMES)} {dice.choice(SURNAMES)}"
        indicators = ["I03t", "I03"] if public == "low_income" else ["I03t"]
        return self.record(days, "made_available", indicators, mode=mode,
                           recipient_type="final_user", public=public,
                           department=DEPARTMENT[self.workshop], **fields)

    def recycle(self, days):
        return self.record(days, "weee_handed_over", recipient=siret(99), waste_code="160214",
                           weight_grams=self.hardware[-1])

    def transfer(self, days, workshop):
        shipment = f"{dice.getrandbits(128):032x}"
        self.record(days, "transfer_sent", id=shipment, recipient=workshop, nature="ownership")
        self.workshop = workshop
        return self.record(3, "transfer_received", shipment=shipment)


def ago(days):
    return TODAY - timedelta(days)


def add_routine(workshop, monthly):
    """A lot arrives every week, and the workshop grows. The newest devices are not finished."""
    for days in range(2 + dice.randrange(4), 760, 7):
        arrival = ago(days)
        size = monthly * 7 / 30 * SEASON[arrival.month - 1] * (1.1 - days / 1800)
        donor, model = dice.randrange(INSURER, len(DONORS)), dice.choice(MODELS)
        for _ in range(int(size + dice.random())):
            device = Device(workshop, donor, arrival, model).receive().wipe(dice.randint(1, 8))
            if dice.random() < .12:
                device.recycle(dice.randint(5, 20))
            else:
                device.refurbish(dice.randint(1, 9)).hand_over(dice.randint(2, 24))
    # A workshop that has recorded nothing recently would count as silent.
    Device(workshop, BANK, NOW - timedelta(hours=2)).receive()


def add_town():
    """The donor of the certificate: two finished lots, and one that is in progress."""
    for days, model in ((200, MODELS[1]), (120, MODELS[5])):
        for number in range(12):
            device = Device(MAIN, TOWN, ago(days), model).announce().receive().wipe_with_log(3)
            if number == 0:
                device.recycle(10)
            else:
                device.refurbish(4).hand_over(dice.randint(3, 30), "donation")
    failed, locked, _, *others = [Device(MAIN, TOWN, ago(9), MODELS[2]).announce()
                                  for _ in range(10)]
    failed.receive().wipe_with_log(6, fails=True)
    locked.receive().wipe_with_log(2).record(1, "locked", lock="autopilot")
    for device in others[:3]:
        device.receive().wipe_with_log(8, directory="inbox")
    for device in others[3:]:
        device.receive().wipe_with_log(2).refurbish(3)


def add_costs():
    for days in range(5, 760, 30):
        for item, euros in ("labour", 1900), ("part", 350), ("structure", 600):
            event = dict(kind="cost_recorded", date=f"{ago(days):%FT%TZ}", item=item,
                         amount=euros, tax_included="no", **AGREEMENT)
            files[f"{period(ago(days))}/{MAIN}.jsonl"].append(json.dumps(event))


def add_special_cases():
    def arrive(donor, days, model):
        return Device(MAIN, donor, ago(days), MODELS[model]).announce().receive().wipe(2)

    arrive(SCHOOL, 50, 4).refurbish(5).hand_over(6, "loan")
    arrive(HOSPITAL, 16, 0).test(4, broken="keyboard")
    arrive(HOSPITAL, 16, 0).test(5, broken="battery")
    arrive(BANK, 20, 3).refurbish(4).record(9, "reserved", need="n-2041",
                                            expires_on=f"{ago(-14):%F}")
    # The hand-over still counts, because the device is only back for a repair.
    returned = arrive(CARRIER, 130, 1).refurbish(4).hand_over(9, "solidarity_sale")
    returned.time = PAST_END.replace(hour=9)
    returned.record(0, "returned", reason="after_sales")
    for _ in range(12):
        Device(MAIN, INSURER, ago(-4), MODELS[3]).announce()
    files["hdparm.txt"] = ["A fictitious report: the disk was erased, and read back."]
    traveller = Device(PARTNER, BANK, ago(24), MODELS[0], "DEMO8301XYZ").receive()
    traveller.wipe(1, attachment=str(Path(sys.argv[1], "hdparm.txt")))
    traveller.transfer(6, MAIN).record(2, "audited", decision="reuse").refurbish(0)
    traveller.hand_over(7, "solidarity_sale", "everyone")


def main(directory, percent):
    add_town()
    add_costs()
    add_special_cases()
    for number, (name, title, commune, monthly) in enumerate(WORKSHOPS):
        add_routine(name, monthly * int(percent) / 100)
        files["workshops.tsv"].append(f"{name}\t{commune}\t{siret(101 + number)}\t{title}")
    files["donors.tsv"] = [f"{siret(i + 1)}\t{name}" for i, (name, _) in enumerate(DONORS)]
    files["summary.json"] = [json.dumps({
        "past_clock": int((PAST_END + timedelta(hours=18)).timestamp()),
        "closed": f"{OPEN_MONTH - timedelta(1):%Y-%m}",
        "certificate_year": ago(120).year, "indicators": counted})]
    for name, lines in files.items():
        # Hand-overs are recorded much faster if they do not alternate with other events.
        lines.sort(key=lambda line: '"made_available"' in line or '"returned"' in line)
        path = Path(directory, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
