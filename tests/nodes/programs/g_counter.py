"""g-counter in `seq-kv`. Bugs: a `stale-read` without a write before it, and a `blind-write` instead of cas."""

import sys

from synod_node import Node, RPCError

node, variant = Node(), sys.argv[1]


@node.on("add")
async def add(request):
    while True:
        total = await node.seq_kv.read("total", 0)
        try:
            if variant == "blind-write":
                await node.seq_kv.write("total", total + request["delta"])
            else:
                await node.seq_kv.cas("total", total, total + request["delta"], create=True)
            return node.reply(request)
        except RPCError as error:
            if error.code != RPCError.PRECONDITION_FAILED:
                raise


@node.on("read")
async def read(request):
    if variant != "stale-read":
        await node.seq_kv.write("barrier", node.random())
    node.reply(request, {"value": await node.seq_kv.read("total", 0)})


node.run()
