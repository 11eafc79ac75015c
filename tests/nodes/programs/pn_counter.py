"""pn-counter: each node publishes its own sum in `lww-kv`.

Bugs: a reader `keeps-maximum` of each sum, as if sums only grew, or all nodes update a `shared-key` with cas,
which is atomic only on one replica.
"""

import sys

from synod_node import Node

node, variant, sums = Node(), sys.argv[1], {}


def publish():
    """Publish again and again, because a write can lose to an earlier one with a later timestamp."""
    node.lww_kv.write(node.id, sums.get(node.id, 0))


@node.on("add")
async def add(request):
    if variant == "shared-key":
        total = await node.lww_kv.read("total", 0)
        await node.lww_kv.cas("total", total, total + request["delta"], create=True)
    else:
        sums[node.id] = sums.get(node.id, 0) + request["delta"]
        publish()
    node.reply(request)


@node.on("read")
async def read(request):
    for peer in [*node.peers, "total"]:
        value = await node.lww_kv.read(peer, 0)
        sums[peer] = max(value, sums.get(peer, value)) if variant == "keeps-maximum" else value
    node.reply(request, {"value": sum(sums.values())})


node.every(2, publish)
node.run()
