import asyncio
import sys

import aiohttp


async def produce(url: str, lines: list[str]) -> None:
    async with aiohttp.ClientSession() as session, session.ws_connect(url) as socket:

        async def send() -> None:
            for line in lines:
                await socket.send_str(line)

        async def receive() -> None:
            for _ in lines:
                response = await socket.receive_str()
                assert '"offset"' in response, response

        await asyncio.gather(send(), receive())
    print("stored", len(lines))


with open(sys.argv[2]) as file:
    asyncio.run(produce(sys.argv[1], file.read().splitlines()))
