"""The scenario of slow-certificate.sh. One workshop stores the events, and the other does not."""
from lab import DONOR, expect, finish, need, network

*servers, lac, pont = network(2, 'lac', 'pont', lines=['lac', 'pont'])
lac.fill('5CG', 300)
need(lambda: all(len(server.events('5CG000299')) == 3 for server in servers),
     'the servers have the events')
for shop in lac, pont:
    shop.line.shape(256, 0.3, 0.02)
    before = shop.traffic()[0]
    made = shop.json('certificate', '--donor', DONOR)
    print(f'{shop.name} received {shop.traffic()[0] - before} bytes')
    expect(made.get('devices') == 300 and made['attestation']['state'] == 'complete',
           f'the certificate of {shop.name} is attested', made)
finish()
