#!/usr/bin/env python3
"""relay.py PORT DELAY_MS: forwards 127.0.0.1:PORT to 127.0.0.2:PORT, and delays the responses."""
import asyncio
import sys

port, delay_s = int(sys.argv[1]), float(sys.argv[2]) / 1000


async def copy(reader, writer, wait_s):
    loop = asyncio.get_running_loop()
    try:
        while data := await reader.read(1 << 16):
            loop.call_later(wait_s, writer.write, data)
    finally:
        loop.call_later(wait_s, writer.close)


async def relay(client_reader, client_writer):
    try:
        server_reader, server_writer = await asyncio.open_connection("127.0.0.2", port)
        await asyncio.gather(copy(client_reader, server_writer, 0), copy(server_reader, client_writer, delay_s))
    except OSError:
        client_writer.close()


async def main():
    await (await asyncio.start_server(relay, "127.0.0.1", port)).serve_forever()


asyncio.run(main())
