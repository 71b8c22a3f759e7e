"""Measures the HTTP API against trac record -, and prints "name value" lines.

usage: api.py TRAC HOME   (an empty node whose tracd is running)
"""
import http.client
import json
import random
import statistics
import subprocess
import sys
import time
import urllib.parse

DEVICES, BATCH, LOOKUPS = 2000, 1000, 1000
trac = [sys.argv[1], "--home", sys.argv[2], "--json"]


def lines(prefix):
    """Ten events for each device, with ids as an ERP would give them."""
    history = [
        {"kind": "received", "origin": "external", "donor_type": "company"},
        {"kind": "identified", "device_type": "laptop", "brand": "HP", "year": 2018},
        {"kind": "audited", "decision": "reuse", "battery_percent": 81},
        {"kind": "graded", "grade": "b"},
    ] + [{"kind": "stocked", "place": "shop"}] * 6
    return [json.dumps({"id": f"{prefix}-{i}-{k}", "serial": f"{prefix}{i:07}", "maker": "HP",
                        "date": f"2026-01-{k + 1:02}", **event}).encode() + b"\n"
            for i in range(DEVICES) for k, event in enumerate(history)]


def request(connection, method, path, body=None):
    connection.request(method, url.path + path, body, {"Authorization": "Bearer " + token})
    response = connection.getresponse()
    answer = response.read()
    assert response.status == 200, answer
    return answer


def lookup_us(connection, reuses):
    start = time.perf_counter()
    request(connection, "GET", f"/devices/5CG{random.randrange(DEVICES):07}")
    if not reuses:
        connection.close()
    return (time.perf_counter() - start) * 1e6


def measure():
    events = lines("5CD")
    start = time.perf_counter()
    subprocess.run(trac + ["record", "-"], input=b"".join(events), check=True,
                   stdout=subprocess.DEVNULL)
    print("pipe_per_s", len(events) / (time.perf_counter() - start))

    connection = http.client.HTTPConnection(url.netloc)
    events = lines("5CG")
    start = time.perf_counter()
    answers = [request(connection, "POST", "/events", b"".join(events[i:i + BATCH]))
               for i in range(0, len(events), BATCH)]
    print("batch_per_s", len(events) / (time.perf_counter() - start))
    assert sum(json.loads(answer)["recorded"] for answer in answers) == len(events)

    request(connection, "GET", "/alarms")  # waits until the node has computed all devices
    for name, reuses in ("lookup_p50_us", True), ("connect_p50_us", False):
        print(name, statistics.median(lookup_us(connection, reuses) for _ in range(LOOKUPS)))


token = json.loads(subprocess.check_output(
    trac + ["token", "add", "bench", "--scope", "read,write"]))["token"]
with subprocess.Popen(trac + ["api", "--listen", "127.0.0.1:0"], stdout=subprocess.PIPE,
                      stderr=subprocess.DEVNULL) as server:
    try:
        announced = b""
        while not announced.endswith(b"}\n"):
            announced += server.stdout.readline() or sys.exit("trac api did not start")
        url = urllib.parse.urlsplit(json.loads(announced)["url"])
        measure()
    finally:
        server.terminate()
