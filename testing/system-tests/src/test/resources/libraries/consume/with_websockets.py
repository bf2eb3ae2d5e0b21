import asyncio
import json
import sys
import time

import websockets

url, rate, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])


async def main() -> None:
    async with websockets.connect(url) as socket:
        await socket.recv()
        start = time.monotonic()
        for offset in range(count):
            record = json.loads(await socket.recv())
            assert record["offset"] == offset, record
            if (ahead := start + (offset + 1) / rate - time.monotonic()) > 0.001:
                await asyncio.sleep(ahead)
        assert socket.close_code is None, socket.close_code
        print("processed")
        await asyncio.to_thread(sys.stdin.readline)


asyncio.run(main())
