"""The scenario of offline-lookup.sh. With one hub, every workshop stores all logs."""
from lab import DONOR, expect, finish, firewall, need, network, unplugged

SERIAL = '5CG0000001'
server, hub, lac, pont = network(1, 'lac', 'pont')
lac.receive(SERIAL)
lac.wipe(SERIAL)
lac.send(SERIAL, pont)
need(lambda: len(pont.events(SERIAL)) == 3, 'pont has the shipment')
firewall(unplugged(lac))
pont.trac('record', 'received', SERIAL, 'origin=network')
pont.wipe(SERIAL, 'failure')
pont.give(SERIAL)
pont.receive('PF7777777')
need(lambda: hub.events('PF7777777'), 'the hub has the events')

need(lambda: lac.json('show', SERIAL)['only_here'], 'the outdated history has a warning')
unknown = lac.run('show', 'PF7777777').text
expect('check the identifier' not in unknown, 'a correct serial number is not blamed', unknown)
certificate = lac.run('certificate', '--donor', DONOR)
expect(certificate.returncode and '--here' in certificate.stderr, 'a certificate needs --here',
       certificate.text)

firewall()
need(lambda: len(lac.events(SERIAL)) == 6 and not lac.json('show', SERIAL)['only_here'],
     'the history is complete again')
finish()
