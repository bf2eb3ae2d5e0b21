import asyncio
import json
import sys

import websockets


async def produce(url: str, lines: list[str]) -> None:
    async with websockets.connect(url) as socket:
        unanswered = asyncio.Semaphore(100)

        async def send() -> None:
            for line in lines:
                await unanswered.acquire()
                await socket.send(line)

        async def receive() -> None:
            for _ in lines:
                response = json.loads(await socket.recv())
                unanswered.release()
                if response["type"] != "produced" or "error" in response["results"][0]:
                    raise RuntimeError(response)

        await asyncio.gather(send(), receive())
    print("stored", len(lines))


with open(sys.argv[2]) as file:
    asyncio.run(produce(sys.argv[1], file.read().splitlines()))
