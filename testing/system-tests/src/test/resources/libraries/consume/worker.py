import asyncio
import json
import sys

import websockets


async def work(url: str) -> None:
    async with websockets.connect(f"{url}?group=workers&from=earliest&ack=manual&credit=5") as socket:
        async for text in socket:
            frame = json.loads(text)
            if frame["type"] == "record":
                print(frame["value"])  # Process the record here.
                done = {field: frame[field] for field in ("topic", "partition", "offset")}
                await socket.send(json.dumps({"type": "ack", "offsets": [done]}))
                await socket.send(json.dumps({"type": "credit", "records": 1}))
            elif frame["type"] == "error":
                print(frame["detail"], file=sys.stderr)


asyncio.run(work(sys.argv[1]))
