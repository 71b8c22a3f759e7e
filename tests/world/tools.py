"""Writes the files of wiping and inventory tools. No real tool is run."""
from __future__ import annotations

import json
from datetime import datetime, timedelta

from model import Computer, Disk, Run

MODELS = {"hdd": ("ST500LM021-1KJ15", 500107862016), "ssd": ("SAMSUNG MZ7LN256", 256060514304),
          "nvme": ("KXG60ZNV1T02", 1024209543168), "stick": ("SanDisk Ultra", 15376318464),
          "dock": ("JMicron Generic", 500107862016), "emmc": ("MMC DA4064", 62537072640),
          "raid": ("PERC H310", 1999844147200), "unreadable": ("", 0)}
NWIPE = {"nwipe": "nwipe 0.40", "shredos": "ShredOS v2025.11_30_x86-64_v0.41"}
TOOLS = [*NWIPE, *NWIPE, "blancco_xml", "blancco_csv"]
WIPE_TIME = timedelta(hours=4)


def names(disks: list[Disk]) -> dict[Disk, str]:
    letters, numbers = iter("abcdefgh"), iter(range(8))
    return {d: f"nvme{next(numbers)}n1" if d.kind == "nvme"
            else f"mmcblk{next(numbers)}" if d.kind == "emmc" else f"sd{next(letters)}"
            for d in disks}


def nwipe_log(run: Run, banner: str, end: datetime) -> str:
    t0, t1 = (f"[{t:%Y/%m/%d %H:%M:%S}]" for t in (end - WIPE_TIME, end))
    bus = {"hdd": " ATA    ", "ssd": " ATA-SSD", "nvme": "NVME-SSD", "stick": " USB    ",
           "dock": " USB    ", "emmc": " MMC    ", "raid": " SAS    "}
    info, notice = f"{t0}    info: ", f"{t0}  notice: "
    head = [f"{info}Nwipes config file /etc/nwipe/nwipe.conf exists", info + banner]
    starts, ends, errors, sizes, states = [], [], [], [], []
    for disk, name in names(list(run.outcome)).items():
        (model, size), dev = MODELS[disk.kind], f"/dev/{name}"
        if disk.kind == "unreadable":
            head.append(f"{t0}   fatal: Unable to open device")
            continue
        serial = "(S/N: unknown)" if disk.kind == "emmc" else disk.serial
        head.append(f"{notice}Found {dev}, {bus[disk.kind]}, {model}, {size // 10**9:4} GB, "
                    f"S/N={serial}")
        if run.outcome[disk] == "hidden" or disk is run.hides:
            head.append(f"{t0} warning:  *** HIDDEN SECTORS DETECTED ! *** on {dev}")
        elif disk.kind in ("hdd", "ssd"):
            head.append(f"{info}No hidden sectors on {dev}")
        if run.outcome[disk] == "skipped":
            continue
        bad, reads = run.outcome[disk] == "failed", run.method.startswith("Verify")
        starts += [f"{notice}{dev} has serial number {serial}",
                   f"{notice}Invoking method '{run.method}' on {dev}",
                   f"{notice}Starting pass 1/1, round 1/1, on {dev}"]
        ends += [f"{t1}  notice: {size} bytes written to {dev}",
                 f"{t1}  notice: Verified pass 1 of 1, round 1 of 1, on '{dev}'.",
                 f"{t1}  notice: Finished pass 1/1, round 1/1, on {dev}",
                 f"{t1}  notice: Finished final round 1 of 1 on {dev}"] if not bad else [
            f"{t1}   error: [FAILURE] {dev} has not been Zeroed ." if reads
            else f"{t1}   fatal: Unable to write to '{dev}'."]
        row, done = f"{'!' if bad else ' '}{name:>9} |", size // 10 if bad else size
        errors.append(f"{row} {bad and not reads:11d} | {412 * (bad and reads):20} | {0:20}")
        sizes.append(f"{row} {done:17} | {size:16} | {done / size:17.2%}")
        states.append(f"{row}{'-FAILED-' if bad else ' Erased '}|  140 MB/s | 04:00:00 | "
                      f"{model}/{serial}")
    head.append(f"{info}Automatically enumerated {len(run.outcome)} devices.")
    host = {"system-manufacturer": "HP", "system-product-name": run.host.about()[0],
            "system-serial-number": run.host.serial, "chassis-type": run.host.about()[1]}
    head += [f"{info}{key} = {value}" for key, value in host.items()]
    if not starts:
        return "\n".join([*head, f"{info}Nwipe was aborted by the user prior to the wipe "
                          "starting.\n"])
    lines = [*head, f"{notice}Program options are set as follows...",
             f"{notice}  banner   = {banner}", f"{notice}  method   = {run.method}",
             f"{notice}  verify   = 1 (last pass)", *starts, *ends]
    states += ["-" * 80, f"{t1} Total Throughput  140 MB/s, {run.method}, 1R+NB+VL"]
    for title, columns, rows in (
            ("Error Summary", "Pass Errors | Verifications Errors | Fdatasync I\\O Errors", errors),
            ("Erasure Summary", "     Bytes Erased |      Bytes Total | Percentage Erased", sizes),
            ("Drive Status", "Status | Thru-put | HH:MM:SS | Model/Serial Number", states)):
        lines += ["", f" {title} ".center(80, "*"), f"!   Device | {columns}", "-" * 80, *rows,
                  "*" * 80]
    last = "exited with errors" if "failed" in run.outcome.values() else "successfully completed"
    return "\n".join([*lines, "", f"{t1}    info: Nwipe {last}.\n"])


def blancco_xml(run: Run, end: datetime) -> str:
    def group(name: str, inner: str = "", **values: object) -> str:
        entries = (f'<entry name="{k}" type="string">{v}</entry>' for k, v in values.items())
        return f'<entries name="{name}">{"".join(entries)}{inner}</entries>\n'
    stamp, disks, wipes = f"{end:%Y-%m-%dT%H:%M:%S%z}", "", ""
    for disk, outcome in run.outcome.items():
        model, size = MODELS[disk.kind]
        disks += group("disk", model=model, serial=disk.serial, capacity=size,
                       interface_type="NVMe" if disk.kind == "nvme" else "SATA")
        if outcome != "skipped":
            wipes += group("erasure", group("target", type="disk", model=model, serial=disk.serial),
                           timestamp=stamp, erasure_standard_name="NIST 800-88 Clear",
                           state="Failed" if outcome == "failed" else "Successful")
    system = group("system", manufacturer="HP", model=run.host.about()[0], serial=run.host.serial,
                   chassis_type=run.host.about()[1])
    return ('<?xml version="1.0" encoding="UTF-8"?>\n<root><report><blancco_data><description>'
            "<document_log><log_entry><author><product_name>Blancco Drive Eraser</product_name>"
            f"<product_version>7.9.0</product_version></author><date>{stamp}</date></log_entry>"
            f"</document_log></description>\n<blancco_hardware_report>{system}"
            f"{group('disks', disks)}</blancco_hardware_report><blancco_erasure_report>"
            f"{group('erasures', wipes)}</blancco_erasure_report></blancco_data></report></root>\n")


CSV_TITLES = ("Report UUID;Report Date;System Manufacturer;System Model;System Serial;Disk Model;"
              "Disk Serial;Erasure Standard;Erasure State\n")


def blancco_rows(run: Run, end: datetime) -> str:
    return "".join(f"{int(end.timestamp()):x};{end:%Y-%m-%d %H:%M};HP;{run.host.about()[0]};"
                   f"{run.host.serial};{MODELS[d.kind][0]};{d.serial};NIST 800-88 Clear;"
                   f"{'Failed' if outcome == 'failed' else 'Successful'}\n"
                   for d, outcome in run.outcome.items() if outcome != "skipped")


def dmidecode(c: Computer) -> str:
    product, chassis = c.about()
    return ("# dmidecode 3.3\nSMBIOS 3.0 present.\n\nHandle 0x0100, DMI type 1, 27 bytes\n"
            f"System Information\n\tManufacturer: HP\n\tProduct Name: {product}\n"
            f"\tSerial Number: {c.serial}\n\nHandle 0x0300, DMI type 3, 22 bytes\n"
            f"Chassis Information\n\tManufacturer: HP\n\tType: {chassis}\n")


def smartctl_tree(d: Disk, name: str, when: datetime) -> object:
    model, size = MODELS[d.kind]
    head = {"json_format_version": [1, 0], "local_time": {"time_t": int(when.timestamp())}}
    if d.kind in ("emmc", "unreadable"):
        message = {"string": f"/dev/{name}: Unable to detect device type", "severity": "error"}
        return head | {"smartctl": {"version": [7, 3], "argv": ["smartctl", "-j", f"/dev/{name}"],
                                    "messages": [message], "exit_status": 1}}
    return head | {
        "smartctl": {"version": [7, 3], "exit_status": 0}, "model_name": model,
        "device": {"name": f"/dev/{name}", "protocol": "NVMe" if d.kind == "nvme" else "ATA"},
        "serial_number": d.serial, "user_capacity": {"bytes": size},
        "rotation_rate": 5400 * (d.kind == "hdd")}


def lshw_node(d: Disk, name: str) -> object:
    model, size = MODELS[d.kind]
    if d.kind == "emmc":
        return {"id": "device", "class": "generic", "description": "SD/MMC Device",
                "product": model.split()[1], "serial": str(int(d.label, 16)),
                "capabilities": {"mmc": True}, "children": [
                    {"id": "interface", "class": "generic", "logicalname": f"/dev/{name}",
                     "size": size}]}
    return {"id": "disk", "class": "disk", "product": model, "logicalname": f"/dev/{name}",
            "description": "NVMe disk" if d.kind == "nvme" else "ATA Disk", "serial": d.serial,
            "units": "bytes", "size": size,
            "capabilities": {"removable": True} if d.hot_plug else {}}


def inventory_files(tool: str, c: Computer, when: datetime) -> dict[str, str]:
    product, chassis = c.about()
    disks = [(d, name, *MODELS[d.kind]) for d, name in names(c.disks).items()]
    files = {"dmidecode.txt": dmidecode(c)}
    trees = {f"smart-{name}.json": smartctl_tree(d, name, when) for d, name, _, _ in disks}
    if tool == "lsblk":
        trees = {"lsblk.json": {"blockdevices": [
            {"name": name, "type": "disk", "model": model or None, "rm": d.hot_plug, "size": size,
             "serial": d.label if d.kind == "emmc" else d.serial or None, "rota": d.kind == "hdd",
             "tran": {"nvme": "nvme", "emmc": None}.get(d.kind, "sata")}
            for d, name, model, size in disks]}}
    elif tool == "lshw":
        files, trees = {}, {"lshw.json": {
            "id": "computer", "class": "system", "description": chassis, "product": product,
            "vendor": "HP", "serial": c.serial, "configuration": {"chassis": chassis.lower()},
            "children": [{"id": "core", "class": "bus",
                          "children": [lshw_node(d, name) for d, name, _, _ in disks]}]}}
    elif tool == "glpi":
        files, trees = {}, {"glpi.json": {"action": "inventory", "deviceid": "pc", "content": {
            "versionclient": "GLPI-Agent_v1.15", "accesslog": {"logdate": f"{when:%F %T}"},
            "bios": {"ssn": c.serial, "smanufacturer": "HP", "smodel": product},
            "hardware": {"chassis_type": chassis}, "storages": [
                {"name": name, "type": "removable" if d.hot_plug else "disk", "model": model,
                 "serial": d.serial, "disksize": size // 10**6}
                for d, name, model, size in disks]}}}
    return files | {name: json.dumps(tree, indent=1) + "\n" for name, tree in trees.items()}
