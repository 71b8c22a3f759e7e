"""Imitates one subscriber line between a workshop and its servers, on loopback.

usage: shared_line.py DIRECTORY LISTEN_PORT:TARGET_PORT...

DIRECTORY/line holds the rate in kbit/s and the round trip in ms, and may change at any time. All
connections share the rate. At the rate 0 nothing arrives until the rate is raised. Whoever connects
to the Unix socket DIRECTORY/carried reads how many bytes have been sent towards the workshop.
"""
import asyncio
import pathlib
import sys
import time

DOWN, UP = 0, 1
directory = pathlib.Path(sys.argv[1])
carried, free_at = [0, 0], [0, 0]


async def read_settings():
    """Waits until the line works. Returns its bytes per second, and its delay in seconds."""
    while True:
        words = [float(word) for word in (directory / 'line').read_text().split()]
        if words and words[0]:
            return words[0] * 125, words[1] / 2000
        await asyncio.sleep(0.05)


async def deliver(queue, writer):
    while item := await queue.get():
        await asyncio.sleep(item[0] - time.monotonic())
        writer.write(item[1])
    writer.close()


async def carry(reader, writer, way):
    queue = asyncio.Queue()
    delivery = asyncio.create_task(deliver(queue, writer))
    try:
        while data := await reader.read(16384):
            rate, delay = await read_settings()
            carried[way] += len(data)
            free_at[way] = max(free_at[way], time.monotonic()) + len(data) / rate
            queue.put_nowait((free_at[way] + delay, data))
            await asyncio.sleep(free_at[way] - time.monotonic())
    except OSError:
        pass
    queue.put_nowait(None)
    await delivery


async def connect(reader, writer, port):
    try:
        far_reader, far_writer = await asyncio.open_connection('127.0.0.1', port)
    except OSError:
        writer.close()
        return
    await asyncio.gather(carry(reader, far_writer, UP), carry(far_reader, writer, DOWN))


def report(_reader, writer):
    writer.write(b'%d\n' % carried[DOWN])
    writer.close()


async def main():
    for pair in sys.argv[2:]:
        near, far = map(int, pair.split(':'))
        await asyncio.start_server(lambda r, w, far=far: connect(r, w, far), '127.0.0.1', near)
    server = await asyncio.start_unix_server(report, directory / 'carried')
    await server.serve_forever()


asyncio.run(main())
