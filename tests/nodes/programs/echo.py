"""echo. Bugs: `truncates` long values, and `shares-state` between concurrent requests."""

import sys

from synod_node import Node

node, variant, latest = Node(), sys.argv[1], {}


@node.on("echo")
async def echo(request):
    state = latest if variant == "shares-state" else {}
    state["echo"] = request["echo"][:9] if variant == "truncates" else request["echo"]
    await node.sleep(0.02)
    node.reply(request, state)


node.run()
