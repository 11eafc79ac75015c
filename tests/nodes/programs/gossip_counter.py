"""g-counter that tells each peer once about each update: as `deltas`, as its `latest` total, or as a `maximum`."""

import sys
from collections import Counter

from synod_node import Node

node, variant, totals = Node(), sys.argv[1], Counter()


@node.on("add")
def add(request):
    totals[node.id] += request["delta"]
    for peer in node.peers:
        node.send(peer, {"type": "update", "delta": request["delta"], "total": totals[node.id]})
    node.reply(request)


@node.on("update")
def update(request):
    known, total = totals[request.src], request["total"]
    totals[request.src] = {"deltas": known + request["delta"], "latest": total, "maximum": max(known, total)}[
        variant
    ]


node.on("read")(lambda request: node.reply(request, {"value": totals.total()}))
node.run()
