"""The scenario of join-firewall.sh."""
import re

from lab import WORK, Node, expect, finish, firewall, need, nodes, sh

NAME = 'server.lab.example'
server, hub, lac, pont = Node('server'), Node('hub'), Node('lac'), Node('pont')
for node in nodes:
    n = node.number
    sh(f'ip address add fd77:{n}::1/64 dev r{n} nodad')
    node.sh(f'''ip address add fd77:{n}::2/64 dev h{n} nodad
        ip route add fd77::/16 via fd77:{n}::1''')
with open(f'{WORK}/hosts', 'w') as hosts:
    for address in [f'fd77:1::{i}' for i in range(2, 7)] + ['10.77.1.99', server.ip]:
        print(address, NAME, file=hosts)
sh(f'''mount --bind {WORK}/hosts /etc/hosts
    echo 1 >/proc/sys/net/ipv6/conf/all/forwarding''')


def invite(node):
    return server.trac('invite', node.name, '--quiet', '--commune', '31555')


firewall('meta nfproto ipv6 drop')
server.trac('init', 'authority', '--network', 'lab.example', '--name', 'server',
            '--address', f'{NAME}:7500')
server.start()
done = lac.run('join', '--yes', invite(lac))
expect(not done.returncode, 'trac join finds the one address of seven that works', done.text)

server.trac('config', 'set', 'address', f'tcp://{server.ip}:7500')
hub.join(server, hub=True)
invitation = invite(pont)
for verdict in 'reject with tcp reset', 'drop':
    firewall(f'iifname {pont.port} tcp dport != 443 {verdict}')
    done = pont.run('join', '--yes', invitation)
    expect(done.returncode and 'outgoing' in done.stderr, f'{verdict}: the firewall is named',
           done.text)

with open('doc/network.md') as page:
    redirect = re.search(r"sudo (nft '[^']*')", page.read())[1]
for node in server, hub:
    node.sh(redirect)
    node.trac('config', 'set', 'address', f'tcp://{node.ip}:443')
    server.trac('member', 'move', node.name, f'{node.ip}:443')
server.trac('invite', '--revoke', pont.name)
pont.join(server).receive('5CG0000001')
need(lambda: hub.events('5CG0000001') and pont.status('nodes') == 2, 'pont reaches both servers')
expect(not any('address' in alert for node in (server, hub) for alert in node.status('alerts')),
       'the servers have no alert about their address')
finish()
