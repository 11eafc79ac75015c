"""unique-ids from a counter on the `disk`, or from `lin-tso`.

Bugs: the counter is only in `memory`, the node `replies-early` before it is durable, or IDs come from the `clock`.
"""

import sys

from synod_node import Node

node, variant, count = Node(), sys.argv[1], 0


@node.on("init")
async def init(request):
    global count
    count = await node.disk.read("count", 0)


@node.on("generate")
async def generate(request):
    global count
    number = count = count + 1
    if variant == "disk":
        await node.disk.write("count", count)
    elif variant == "replies-early":
        node.disk.write("count", count)
    elif variant == "clock":
        number = int(node.now() * 1000)
    if variant == "lin-tso":
        node.reply(request, {"id": (await node.rpc("lin-tso", {"type": "ts"}))["ts"]})
    else:
        node.reply(request, {"id": f"{node.id}-{number}"})


node.run()
