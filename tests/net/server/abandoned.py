"""Abandons one kind of pending answer, and then stops the node while that kind is pending again.

usage: abandoned.py NODE KIND [REQUEST [ADDRESS]]; see abandoned.sh

tracd reads nothing from a client whose answer is pending, so it normally notices a disconnection
only when it writes that answer. It notices at once if it still has earlier replies to write.
"""
import contextlib
import os
import signal
import socket
import subprocess
import sys

from control import (DEVICE, DONOR, MEMBERS, PEERS, SERIAL, SIREN, STATUS, TYPES, WORK, Member,
                     Node, check_answered, lookup, lookup_list, parse, read_pid, request,
                     wait_until)
from member import stocked

HUB = 'authority'
BATCH_EVENTS = 1000
OWN_SIZE = 5  # a field of StatusReply
REQUESTS = {
    'small-lookup': lookup(DEVICE, SERIAL),
    'large-lookup': lookup(DONOR, SIREN),
    'long-list': lookup_list(300),  # Hubs are asked for it in several parts.
    'search': request('search', [1, b'5CG8']),
    'attestation': request('attest', [1, SIREN]),
    'indicators': request('indicators'),
    'signature': request('sign_proof', [1, bytes(32)], [2, bytes(32)], [3, SIREN], [4, 2025]),
    'event': request('append', [1, stocked('5CG8000NEW')]),
}


def ask_to_stop(node):
    check_answered(node.client.ask(request('stop')))


def make_backlog(node):
    """Returns requests whose replies do not fit into the buffer of a socket."""
    message = request('members')
    reply_size = len(node.client.ask(message)[MEMBERS])
    buffer_size = node.client.socket.getsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF)
    return [message] * (2 * buffer_size // reply_size)


# --- answers to trac; an obstacle is a context in which the answer stays pending ---

def silent_hub(node):
    return node.hub_silent(HUB)


@contextlib.contextmanager
def unchecked_clock(node):
    """The timers run again afterwards, because a timer resumes the waiting requests."""
    with node.timers_frozen(), silent_hub(node), node.date_changed():
        yield


def check_pending(node, client, obstacle):
    assert not client.has_reply(), 'the answer does not wait'
    if obstacle is Node.worker_held:
        node.wait_for_held_worker()
    if obstacle is not unchecked_clock:
        assert node.has_pending_answer(), 'tracd reports no pending answer'


def disconnect_clients(node, message, obstacle):
    """Three clients leave, and a fourth one, which has asked last, gets its answer."""
    backlog = make_backlog(node)
    with obstacle(node):
        first, second = (node.submit(*backlog, message) for _ in range(2))
        unnoticed, patient = (node.submit(message) for _ in range(2))
        check_pending(node, patient, obstacle)
        unnoticed.close()
        second.close()
        node.catch_up()
        first.close()  # If the worker thread has this task, tracd waits for the thread.
        if obstacle is not Node.worker_held:
            node.catch_up()
    check_answered(patient.receive())
    check_answered(patient.ask(message))
    wait_until('no answer is pending', lambda: not node.has_pending_answer())


def stop_with_clients(node, message, obstacle):
    with obstacle(node):
        clients = [node.submit(message) for _ in range(2)]
        check_pending(node, clients[0], obstacle)
        ask_to_stop(node)


def abandon(node, message, obstacle):
    disconnect_clients(node, message, obstacle)
    stop_with_clients(node, message, obstacle)


def abandon_in_worker(node, name):
    abandon(node, REQUESTS[name], Node.worker_held)


def abandon_snapshot(node):
    """Only one snapshot exists at a time, so all clients ask for the same one. The test
    indicators/interrupted-snapshot.sh abandons a new snapshot."""
    text = parse(node.client.ask(request('horizon'))[TYPES['horizon']])[1]
    abandon(node, request('horizon', [1, text]), Node.worker_held)


def check_cancellation(node, message):
    """Proves that a client with unread replies is noticed before its answer is ready."""
    with silent_hub(node):
        client = node.submit(*make_backlog(node), message)
        assert node.has_pending_answer(), 'tracd reports no pending answer'
        client.close()
        wait_until('tracd cancels the answer', lambda: not node.has_pending_answer())


def abandon_at_hubs(node, name):
    with node.timers_frozen():
        check_cancellation(node, REQUESTS[name])
        abandon(node, REQUESTS[name], silent_hub)


def abandon_at_clock(node, name):
    abandon(node, REQUESTS[name], unchecked_clock)


# --- answers of a hub to a member ---

def is_connected(node, name):
    return name.encode() in node.client.ask(request('peers')).get(PEERS, b'')


def begin_questions(node, member, message):
    """The worker thread has the first question, and the second one is in its queue."""
    member.send_question(message)
    member.send_question(message)
    member.wait_until_read()
    node.wait_for_held_worker()


def abandon_as_member(node, name, address):
    member = Member('beta', address)
    with node.worker_held():
        begin_questions(node, member, REQUESTS[name])
        assert is_connected(node, 'beta')
        member.close()
        wait_until('the hub notices the disconnection', lambda: not is_connected(node, 'beta'))
    member = Member('beta', address)
    check_answered(member.ask(REQUESTS[name]))
    with node.worker_held():
        begin_questions(node, member, REQUESTS[name])
        ask_to_stop(node)


# --- a batch that is recorded in parts ---

def make_batch(prefix):
    return request('append', *([1, stocked(f'{prefix}{i:06}')] for i in range(BATCH_EVENTS)))


def count_events(node):
    return parse(node.client.ask(request('status'))[STATUS])[OWN_SIZE]


@contextlib.contextmanager
def first_part_held(node, client, batch):
    """tracd records a batch in parts if another process has just asked a question."""
    subprocess.run([os.environ['BIN'] + '/trac', '--home', WORK / node.name, 'status'],
                   stdout=subprocess.DEVNULL, check=True)
    with node.flush_held():
        client.send(batch)
        wait_until('tracd writes the first part', lambda: node.brakes.is_flushing)
        yield


def disconnect_during_batch(node):
    before, batch = count_events(node), make_batch('8CC1')
    client = node.submit(*make_backlog(node))
    with first_part_held(node, client, batch):
        client.close()
    node.catch_up()
    assert 0 < count_events(node) - before < BATCH_EVENTS, 'the batch was not interrupted'
    check_answered(node.client.ask(batch))
    assert count_events(node) == before + BATCH_EVENTS, 'an event is missing or recorded twice'


def stop_during_batch(node):
    client = node.submit()
    with first_part_held(node, client, make_batch('8CC2')):
        os.kill(read_pid(node.name), signal.SIGTERM)
    assert not client.socket.recv(1), 'the batch was not interrupted'


def abandon_batch(node):
    check_answered(node.client.ask(REQUESTS['event']))  # This creates the journal.
    with node.timers_frozen():
        disconnect_during_batch(node)
        stop_during_batch(node)


KINDS = {'worker': abandon_in_worker, 'hubs': abandon_at_hubs, 'clock': abandon_at_clock,
         'snapshot': abandon_snapshot, 'member': abandon_as_member, 'batch': abandon_batch}
KINDS[sys.argv[2]](Node(sys.argv[1]), *sys.argv[3:])
