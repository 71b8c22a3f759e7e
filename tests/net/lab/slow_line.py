"""The scenarios of slow-line.sh."""
import sys

from lab import SLOW, WORK, Node, expect, finish, firewall, need, network, sh, unplugged

# Three events each: 6,000 entries of 672,000 bytes with their proofs.
DEVICES, BYTES = 2000, 672000


def has_alert(node, words):
    return any(words in alert for alert in node.status('alerts'))


def upload():
    *servers, lac = network(2, 'lac', lines=['lac'])
    lac.line.shape(**SLOW)
    before, known = lac.traffic()[1], len(lac.log())
    lac.fill('A', DEVICES)
    need(lambda: all(len(server.events(f'A{DEVICES - 1:06}')) == 3 for server in servers),
         'each server has the events', 300)
    need(lambda: set(lac.sh('ss -Ht').split()[2::5]) == {'0'}, 'nothing is left to send', 300)
    sent = lac.traffic()[1] - before
    expect(sent < 1.5 * BYTES, f'{sent} bytes are sent for {BYTES}')
    expect(not any('announced entries' in server.log() for server in servers), 'nobody is accused')
    expect('dropped' not in lac.log()[known:], 'the connections last', lac.log())


def long_message():
    """The first frame takes more than the 30 s of silence that end a new connection."""
    server, lac, pont = network(0, 'lac', 'pont', lines=['lac'])
    lac.stop()
    pont.fill('A', 80)
    need(lambda: server.status('entries') == 240, 'the server has the entries')
    lac.line.shape(kbit=6)
    known = len(lac.log()), len(server.log())
    lac.start()
    need(lambda: lac.status('entries') == server.status('entries'), 'the entries arrive', 240)
    logs = lac.log()[known[0]:] + server.log()[known[1]:]
    expect('dropped' not in logs and 'announced' not in logs, 'the connection lasts', logs)


def outages():
    server, lac = network(0, 'lac')
    for _ in range(2):
        need(lambda: lac.status('nodes') == 1, 'the workshop is connected')
        firewall(unplugged(lac))
        need(lambda: lac.status('links') == server.status('links') == 0, 'the outage is noticed',
             150)
        firewall()
    logs = lac.log() + server.log()
    expect('MTU' not in logs, 'an outage is no MTU problem', logs)


def black_hole(senders):
    """The named nodes have a backlog to send, and their large packets are lost."""
    server, lac, pont = network(0, 'lac', 'pont')
    both = [server, lac]
    lac.stop()
    for node in both:  # The router must see single packets.
        node.sh(f'ip link set h{node.number} gso_max_segs 1')
    way = {'lac': 'iifname', 'server': 'oifname'}
    firewall(*(f'{way[sender]} {lac.port} meta length > 1400 drop' for sender in senders))
    if 'server' in senders:
        pont.fill('P', 40)
        need(lambda: server.status('entries') == 120, 'the server has the entries')
    lac.start()
    if 'lac' in senders:
        lac.fill('L', 40)
    # With both directions blocked, the server sees no difference from an outage.
    told = both if len(senders) == 1 else [lac]
    need(lambda: all(has_alert(node, 'an MTU problem') for node in told), 'the cause is named', 200)
    for node in both:
        node.sh('echo 1 >/proc/sys/net/ipv4/tcp_mtu_probing')
    need(lambda: all(node.status('entries') == 120 * len(senders) for node in both),
         'the advice helps', 120)
    need(lambda: not any(has_alert(node, 'MTU') or has_alert(node, 'announced') for node in both),
         'the alerts end', 50)


def dual_stack():
    """The server's name also has an IPv6 address, which is filtered."""
    def name_server(*addresses):
        with open(f'{WORK}/hosts', 'w') as file:
            file.writelines(f'{address} server.lab.example\n' for address in addresses)

    server, lac = Node('server'), Node('lac')
    name_server(server.ip)
    sh(f'mount --bind {WORK}/hosts /etc/hosts')
    server.trac('init', 'authority', '--network', 'lab.example', '--name', 'server',
                '--address', 'server.lab.example:7500')
    lac.join(server.start()).stop()
    sh(f'ip address add 2001:db8:2::1/64 dev {lac.port} nodad')
    lac.sh('ip address add 2001:db8:2::2/64 dev h2 nodad')
    sh('''nft add table ip6 filter
        nft add chain ip6 filter input '{ type filter hook input priority 0; }'
        nft add rule ip6 filter input tcp dport 7500 counter drop''')
    name_server('2001:db8:2::1', server.ip)
    lac.start()
    need(lambda: lac.status('nodes') == 1, 'the workshop connects by IPv4')
    expect('packets 0' not in sh('nft list table ip6 filter'), 'IPv6 was tried first')


{'upload': upload, 'long-message': long_message, 'outages': outages, 'dual-stack': dual_stack,
 'mtu-down': lambda: black_hole(['server']), 'mtu-up': lambda: black_hole(['lac']),
 'mtu-both': lambda: black_hole(['server', 'lac'])}[sys.argv[1]]()
finish()
