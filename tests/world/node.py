"""A running node, whose commands answer in JSON."""
import itertools
import json
import subprocess
import time
from pathlib import Path

from driver import TIMEOUT_S, Workshop


class Node(Workshop):
    files = itertools.count()

    def run(self, *words, text=''):
        done = subprocess.run(self.argv('--json', *words), env=self.environment, input=text,
                              text=True, capture_output=True, timeout=TIMEOUT_S)
        results = json.JSONDecoder().raw_decode(done.stdout or '{}')[0]
        return done.returncode, results | {'stderr': done.stderr}

    def must(self, *words, text=''):
        status, result = self.run(*words, text=text)
        assert status == 0, f'{words}: {result}'
        return result

    def size(self):
        return self.must('status')['own_size']

    def make_path(self, suffix):
        return Path(self.work, f'file{next(self.files)}{suffix}')

    def await_log(self, author, serial):
        """Waits until a lookup here has the last event that the author has of that device."""
        def count(node):
            devices = node.run('show', serial)[1].get('devices', [])
            return sum(len(device['events']) for device in devices)
        deadline = time.monotonic() + TIMEOUT_S
        while count(self) < count(author):
            assert time.monotonic() < deadline, f'the events of {serial} do not arrive'
            time.sleep(0.05)
