"""Measures Apache CouchDB 3 on the events of the benchmark, and prints lines "key value".

usage: peer_couchdb.py COUCHDB CLIENT DIRECTORY EVENTS SECONDS
COUCHDB is its start script, CLIENT is build/bench/client, and DIRECTORY must not exist.
The servers listen on loopback only. A database has one shard, and an index on the serial number.
"""
import base64
import contextlib
import json
import os
import random
import re
import selectors
import socket
import statistics
import subprocess
import sys
import time
from pathlib import Path

COUCHDB, CLIENT, WORK = Path(sys.argv[1]).resolve(), sys.argv[2], Path(sys.argv[3]).resolve()
EVENTS, BATCH, SECONDS = int(sys.argv[4]), 1000, float(sys.argv[5])
PASSWORD = os.urandom(12).hex()
INDEX = {'index': {'fields': ['serial']}, 'ddoc': 'serial', 'name': 'serial'}


def documents(seed, count):
    """The id of an event is its field 1. CouchDB has no bytes, so the event is in Base64."""
    data, at = subprocess.check_output([CLIENT, 'events', str(seed), str(count)]), 0
    while at < len(data):
        event = data[at + 2:at + 2 + int.from_bytes(data[at:at + 2], 'big')]
        at += 2 + len(event)
        yield {'_id': event[2:18].hex(), 'serial': re.search(b'5CG[0-9A-Z]{9}', event)[0].decode(),
               'body': base64.b64encode(event).decode()}


class Connection:
    """HTTP by hand, because http.client would take as long as the server."""

    def __init__(self, port, cookie=''):
        self.socket = socket.create_connection(('127.0.0.1', port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file, self.port, self.cookie = self.socket.makefile('rb'), port, cookie

    def send(self, method, path, body=b''):
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        head = (f'{method} {path} HTTP/1.1\r\nHost: localhost\r\nCookie: {self.cookie}\r\n'
                f'Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n')
        self.socket.sendall(head.encode() + body)

    def receive(self):
        self.head = b''.join(iter(self.file.readline, b'\r\n')).decode()
        length = re.search(r'Content-Length: (\d+)', self.head)
        body = self.file.read(int(length[1])) if length else b''
        while not length and len(chunk := self.file.read(int(self.file.readline(), 16) + 2)) > 2:
            body += chunk[:-2]
        assert self.head[9] == '2', body
        return body

    def ask(self, *request):
        self.send(*request)
        return self.receive()


@contextlib.contextmanager
def server(name):
    home = WORK / name
    home.mkdir(parents=True)
    with socket.create_server(('127.0.0.1', 0)) as unused:
        port = unused.getsockname()[1]
    # Without a node name, Erlang opens no port for a cluster.
    (home / 'vm.args').write_text('+SDio 16 +Bd -noinput -kernel error_logger silent\n')
    (home / 'ini').write_text(f'[couchdb]\nsingle_node = true\ndatabase_dir = {home}/data\n'
                              f'view_index_dir = {home}/data\n[chttpd]\nport = {port}\n'
                              f'[smoosh]\nstate_dir = {home}\n[cluster]\nq = 1\n'
                              f'[log]\nlevel = none\n[admins]\nbench = {PASSWORD}\n')
    files = f'{COUCHDB.parent.parent}/etc/default.ini {home}/ini'
    environment = dict(os.environ, HOME=str(home), COUCHDB_ARGS_FILE=str(home / 'vm.args'),
                       COUCHDB_INI_FILES=files)
    process = subprocess.Popen([COUCHDB], stdout=sys.stderr, env=environment)
    try:
        for _ in range(600):
            with contextlib.suppress(OSError, AssertionError):
                c = Connection(port)
                c.ask('POST', '/_session', {'name': 'bench', 'password': PASSWORD})
                c.cookie = re.search('AuthSession=[^;]*', c.head)[0]
                c.ask('PUT', '/events')
                break
            time.sleep(0.2)
        c.ask('POST', '/events/_index', INDEX)
        yield c, process.pid
    finally:
        process.terminate()
        process.wait()


def find(c, serial):
    """Reads the index as a view, and waits until that has all events."""
    return c.ask('GET', '/events/_design/serial/_view/serial?reduce=false&include_docs=true'
                 f'&key=%5B%22{serial}%22%5D')


def timed(action):
    start = time.perf_counter()
    action()
    return time.perf_counter() - start


def median_us(action):
    end, times = time.monotonic() + SECONDS, []
    while time.monotonic() < end:
        times.append(timed(action) * 1e6)
    return statistics.median(times)


def many_clients(c, singles):
    lanes, times, start = selectors.DefaultSelector(), [], time.monotonic()

    def send(lane):
        lane.sent = time.monotonic()
        lane.send('POST', '/events', next(singles))

    for lane in [Connection(c.port, c.cookie) for _ in range(64)]:
        lanes.register(lane.socket, selectors.EVENT_READ, lane)
        send(lane)
    while time.monotonic() < start + SECONDS:
        for key, _ in lanes.select():
            key.data.receive()
            times.append(time.monotonic() - key.data.sent)
            send(key.data)
    print('clients.per_s', len(times) / (time.monotonic() - start))
    print('clients.p99_us', statistics.quantiles(times, n=100)[-1] * 1e6)


events = list(documents(1, EVENTS))
batches = [json.dumps({'docs': events[i:i + BATCH]}).encode() for i in range(0, EVENTS, BATCH)]
serials = [e['serial'] for e in events[:EVENTS - EVENTS % 10000] or events]
singles = iter([json.dumps(e).encode() for e in documents(2, 50000)])
with server('source') as (c, pid):
    time.sleep(2)
    rollup = Path(f'/proc/{pid}/smaps_rollup').read_text()
    print('idle.mb', int(re.search(r'Anonymous: *(\d+)', rollup)[1]) * 1024 / 1e6)
    stored = timed(lambda: [c.ask('POST', '/events/_bulk_docs', batch) for batch in batches])
    print('import.per_s', EVENTS / (stored + timed(lambda: find(c, serials[0]))))
    with server('replica') as (r, _):
        ends = {end: {'url': f'http://127.0.0.1:{x.port}/events', 'headers': {'Cookie': x.cookie}}
                for end, x in (('source', c), ('target', r))}
        copied = timed(lambda: r.ask('POST', '/_replicate', ends))
        print('replicate.per_s', EVENTS / (copied + timed(lambda: find(r, serials[0]))))
        assert json.loads(r.ask('GET', '/events'))['doc_count'] == EVENTS + 1
    c = Connection(c.port, c.cookie)
    for path in ('/events/_compact', '/events/_compact/serial'):
        c.ask('POST', path)
    while time.sleep(1) or json.loads(c.ask('GET', '/_active_tasks')):
        pass
    sizes = (json.loads(c.ask('GET', '/events'))['sizes'],
             json.loads(c.ask('GET', '/events/_design/serial/_info'))['view_index']['sizes'])
    print('disk.bytes', sum(s['file'] for s in sizes) // EVENTS)
    assert len(json.loads(find(c, serials[0]))['rows']) == 10
    print('lookup.p50_us', median_us(lambda: find(c, random.choice(serials))))
    print('record.p50_us', median_us(lambda: c.ask('POST', '/events', next(singles))))
    many_clients(c, singles)
