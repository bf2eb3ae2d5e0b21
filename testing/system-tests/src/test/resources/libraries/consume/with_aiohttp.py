import asyncio
import sys
import time

import aiohttp

url, rate, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])


async def main() -> None:
    async with aiohttp.ClientSession() as session, session.ws_connect(url) as socket:
        await socket.receive_json()
        start = time.monotonic()
        for offset in range(count):
            record = await socket.receive_json()
            assert record["offset"] == offset, record
            if (ahead := start + (offset + 1) / rate - time.monotonic()) > 0.001:
                await asyncio.sleep(ahead)
        print("processed")
        await asyncio.to_thread(sys.stdin.readline)


asyncio.run(main())
