#!/usr/bin/python3
"""A line between two nodes, for tests: line.py FROM_PORT TO_PORT [DELAY_S [PACKET_MAX]]

Connections to FROM_PORT of the loopback go on to TO_PORT, and each byte takes DELAY_S either way.
A piece larger than PACKET_MAX vanishes, and what is sent behind it waits for it for ever: so does
TCP where large packets are lost.
"""
import asyncio
import sys

FROM, TO = int(sys.argv[1]), int(sys.argv[2])
DELAY = float(sys.argv[3]) if len(sys.argv) > 3 else 0
PACKET_MAX = int(sys.argv[4]) if len(sys.argv) > 4 else 1 << 20


async def carry(source, target):
    loop = asyncio.get_running_loop()
    lost = False
    while piece := await source.read(1 << 16):
        lost = lost or len(piece) > PACKET_MAX
        if not lost:
            loop.call_later(DELAY, target.write, piece)
    loop.call_later(DELAY, target.close)


async def accept(reader, writer):
    far_reader, far_writer = await asyncio.open_connection("127.0.0.1", TO)
    await asyncio.gather(carry(reader, far_writer), carry(far_reader, writer),
                         return_exceptions=True)


async def main():
    server = await asyncio.start_server(accept, "127.0.0.1", FROM)
    await server.serve_forever()


asyncio.run(main())
