"""unique-ids with asyncio and no library, from blocks that `lin-tso` numbers. Bug: the blocks `overlap`."""

import asyncio
import itertools
import json
import sys

BLOCK = 4
msg_ids, responses, free, tasks = itertools.count(1), {}, [], set()


def send(src, dest, **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


async def handle(src, dest, body):
    fields = {}
    if body["type"] == "generate":
        if not free:
            msg_id = next(msg_ids)
            responses[msg_id] = asyncio.get_running_loop().create_future()
            send(dest, "lin-tso", type="ts", msg_id=msg_id)
            first = await responses[msg_id] * (1 if sys.argv[1] == "overlap" else BLOCK)
            free.extend(range(first, first + BLOCK))
        fields["id"] = free.pop(0)
    send(dest, src, type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)


async def main():
    reader = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(
        lambda: asyncio.StreamReaderProtocol(reader), sys.stdin
    )
    async for line in reader:
        message = json.loads(line)
        body = message["body"]
        if "in_reply_to" in body:
            responses.pop(body["in_reply_to"]).set_result(body["ts"])
        else:
            tasks.add(asyncio.create_task(handle(message["src"], message["dest"], body)))


asyncio.run(main())
