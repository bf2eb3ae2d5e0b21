import asyncio
import sys
from collections.abc import AsyncIterator

import aiohttp

url, path = sys.argv[1:]


async def lines() -> AsyncIterator[bytes]:
    with open(path, "rb") as file:
        for line in file:
            yield line


async def main() -> int:
    async with aiohttp.ClientSession() as session:
        async with session.post(url, data=lines(), headers={"Content-Type": "application/x-ndjson"}) as response:
            print(await response.text(), response.status)
            return 0 if response.status == 200 else 1


sys.exit(asyncio.run(main()))
