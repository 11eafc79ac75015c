"""broadcast along the topology, with retries. Bugs: `no-retry`, `gives-up` after three attempts, `duplicates`."""

import itertools
import sys

from synod_node import Node, RPCError

node, variant, messages, neighbours = Node(), sys.argv[1], [], []


async def deliver(peer, message):
    for _ in {"no-retry": range(1), "gives-up": range(3)}.get(variant, itertools.count()):
        try:
            return await node.rpc(peer, {"type": "broadcast", "message": message})
        except RPCError:
            node.log(f"{peer} did not acknowledge {message}")
    return None


@node.on("topology")
def topology(request):
    neighbours[:] = request["topology"][node.id]
    node.reply(request)


@node.on("broadcast")
def broadcast(request):
    message = request["message"]
    is_new = message not in messages
    if is_new or variant == "duplicates":
        messages.append(message)
    for peer in neighbours:
        if is_new and peer != request.src:
            node.spawn(deliver, peer, message)
    node.reply(request)


node.on("read")(lambda request: node.reply(request, {"messages": messages}))
node.run()
