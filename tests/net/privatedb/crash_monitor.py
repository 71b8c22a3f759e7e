"""Receives the reports of crash_points.c, crashes processes at a chosen one, and models a disk."""
import os
import shutil
import socket
import stat
import threading

# SQLite makes several writes for each page. Counting all of them would crowd out other points.
WRITES_PER_POINT = 6


class Disk:
    """The durable state of some directory trees.

    A file has the content of its last flush, and a directory has the names of its last flush.
    Descriptors stay open, so that no inode number is used twice.
    """

    def __init__(self, roots, ignores_flush_of=None):
        self.roots = roots
        self.ignores_flush_of = ignores_flush_of
        self.pinned = {}
        self.flush_all()

    def flush_all(self):
        for fd in self.pinned.values():
            os.close(fd)
        self.pinned, self.content, self.names = {}, {}, {}
        for root in self.roots:
            for directory, _, files in os.walk(root):
                for path in [directory] + [os.path.join(directory, name) for name in files]:
                    self.copy(path)

    def pin(self, path):
        fd = os.open(path, os.O_PATH)
        status = os.fstat(fd)
        if self.pinned.setdefault(status.st_ino, fd) != fd:
            os.close(fd)
        return status.st_ino, status.st_mode

    def copy(self, path):
        inode, mode = self.pin(path)
        if stat.S_ISREG(mode):
            with open(path, 'rb') as file:
                self.content[inode] = file.read()
        elif stat.S_ISDIR(mode):
            self.names[inode] = {}
            for name in os.listdir(path):
                try:
                    self.names[inode][name] = self.pin(os.path.join(path, name))
                except FileNotFoundError:
                    pass  # another process has just removed it

    def flush(self, fd):
        path = f'/proc/self/fd/{fd}'
        if not self.ignores_flush_of or self.ignores_flush_of not in os.readlink(path):
            self.copy(path)

    def write_tree(self, directory, inode):
        for name, (child, mode) in self.names.get(inode, {}).items():
            path = os.path.join(directory, name)
            if stat.S_ISDIR(mode):
                os.mkdir(path)
                self.write_tree(path, child)
            elif stat.S_ISREG(mode):
                with open(path, 'wb') as file:
                    file.write(self.content.get(child, b''))
            else:
                continue
            os.chmod(path, stat.S_IMODE(mode))

    def lose_power(self):
        """Replaces the trees by their durable state. No process may be using them."""
        for root in self.roots:
            status = os.stat(root)
            shutil.rmtree(root)
            os.mkdir(root, stat.S_IMODE(status.st_mode))
            self.write_tree(root, status.st_ino)
        self.flush_all()


class Monitor:
    """Counts crash points. The process that reports one waits until it has been handled."""

    def __init__(self, path, disk):
        self.disk = disk
        self.lock = threading.Lock()
        self.arm(None, None)
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(path)
        self.listener.listen(64)
        threading.Thread(target=self.serve, daemon=True).start()

    def arm(self, point, crash):
        """Calls crash() at that point, counted from now."""
        with self.lock:
            self.points = self.writes = 0
            self.crash_point, self.crash = point, crash

    def disarm(self):
        """Returns True if the crash has not happened."""
        with self.lock:
            crash, self.crash = self.crash, None
        return crash is not None

    def serve(self):
        while True:
            with self.listener.accept()[0] as connection, self.lock:
                kind, fds, _, _ = socket.recv_fds(connection, 1, 1)
                self.handle(kind, fds, connection)
                for fd in fds:
                    os.close(fd)

    def handle(self, kind, fds, connection):
        self.writes += kind == b'w'
        if kind == b'w' and self.writes % WRITES_PER_POINT:
            return
        if self.crash and self.points == self.crash_point:
            crash, self.crash = self.crash, None
            crash()
        self.points += 1
        if self.disk and fds and is_connected(connection):
            self.disk.flush(fds[0])


def is_connected(connection):
    """False if the reporting process was killed, so that its flush never happened."""
    try:
        return connection.recv(1, socket.MSG_DONTWAIT) != b''
    except BlockingIOError:
        return True
    except ConnectionError:
        return False
