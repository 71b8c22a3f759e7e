"""Runs tracd, trac and trac web on one home, and uses the pages as a browser does."""
import http.client
import json
import os
import re
import signal
import subprocess
import time
import urllib.parse

TIMEOUT_S = 90


def kill_group(process):
    if process and process.poll() is None:
        try:
            os.killpg(process.pid, signal.SIGKILL)
        except ProcessLookupError:
            pass  # it has just ended
        process.wait()


class Workshop:
    def __init__(self, programs, home, environment=None, work=None):
        self.programs, self.home = programs, home
        self.work = work or os.path.dirname(home)
        state = os.path.join(self.work, 'run')
        os.makedirs(state, 0o700, exist_ok=True)
        self.plain = dict(os.environ, XDG_RUNTIME_DIR=state, XDG_STATE_HOME=state,
                          XDG_DATA_HOME=state)
        self.environment = dict(self.plain, **(environment or {}))
        self.tracd = self.web = self.command = None
        self.cookies = {}
        self.last_reply = ''  # for the report of a failure

    def argv(self, *words, program='trac'):
        return [os.path.join(self.programs, program), '--home', self.home, *words]

    def spawn(self, argv, **streams):
        streams.setdefault('stdin', subprocess.DEVNULL)
        return subprocess.Popen(argv, env=self.environment, start_new_session=True, **streams)

    def run(self, *words):
        """Runs a command that may be killed. Returns True if it succeeded."""
        self.command = self.spawn(self.argv(*words), stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, text=True)
        self.last_reply = self.command.communicate(timeout=TIMEOUT_S)[0]
        return self.command.returncode == 0

    def output(self, *words):
        return subprocess.run(self.argv(*words), env=self.plain, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=TIMEOUT_S)

    def query(self, *words):
        return json.loads(self.output(*words, '--json').stdout or '{}')

    def start_tracd(self):
        if self.tracd and self.tracd.poll() is None:
            return
        with open(os.path.join(self.work, 'tracd.log'), 'a') as log:
            self.tracd = self.spawn(self.argv(program='tracd'), stderr=log)
        deadline = time.monotonic() + TIMEOUT_S
        while self.output('status').returncode:
            assert self.tracd.poll() is None, 'tracd does not start'
            assert time.monotonic() < deadline, 'tracd does not answer'
            time.sleep(0.01)

    def start_web(self, volunteer='Lea'):
        if self.web and self.web.poll() is None:
            return
        self.web = self.spawn(self.argv('web', '--no-browser', '--json'), stdout=subprocess.PIPE)
        with self.web.stdout:
            address = urllib.parse.urlsplit(json.loads(self.web.stdout.readline())['address'])
        self.host = address.netloc
        self.get(re.search(r'url=([^"]*)"', self.get('/?' + address.query))[1])
        self.form = re.search(r'name="form" value="([^"]*)"', self.get('/'))[1]
        self.post('/who', {'name': volunteer})

    def kill_clients(self):
        kill_group(self.web)
        kill_group(self.command)

    def kill_tracd(self):
        kill_group(self.tracd)

    def request(self, path, body=None):
        headers = {'Origin': 'http://' + self.host, 'Cookie': '; '.join(self.cookies.values()),
                   'Content-Type': 'application/x-www-form-urlencoded'}
        connection = http.client.HTTPConnection(self.host, timeout=TIMEOUT_S)
        try:
            connection.request('GET' if body is None else 'POST', path, body, headers)
            response = connection.getresponse()
            for cookie in response.headers.get_all('Set-Cookie', []):
                self.cookies[cookie.split('=')[0]] = cookie.split(';')[0]
            if body is not None:
                self.landing = response.headers['Location']
            return response.status, response.read().decode()
        finally:
            connection.close()

    def get(self, path):
        return self.request(path)[1]

    def post(self, path, fields):
        """Returns True if the page acknowledged the form, which it does by a redirection."""
        body = urllib.parse.urlencode(dict(fields, form=self.form), doseq=True)
        try:
            status, page = self.request(path, body)
        except (ConnectionError, http.client.HTTPException):
            return False
        self.last_reply = re.findall(r'class="note warn" role="alert">(.*?)</p>', page, re.S)
        return status == 303

    def events(self, serial, kind):
        devices = self.query('show', serial).get('devices', [])
        return [event for device in devices for event in device['events'] if event['kind'] == kind]

    def actions_of(self, name):
        """The list items of the actions that the history has for a person."""
        return re.findall(r'<li data-action.*?</li>',
                          self.get('/acts?q=' + urllib.parse.quote(name)), re.S)

    def offered_undo(self):
        """The id of the action that the first button of the history retracts."""
        row = re.search(r'<li data-action.*?</li>|$', self.get('/acts'), re.S)[0]
        return (re.findall(r'name="act" value="([0-9a-f]{32})"', row) or [None])[-1]
