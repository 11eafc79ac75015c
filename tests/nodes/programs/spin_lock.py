"""A correct ID generator: it takes a lock in lin-kv, and retries at once while another node holds it."""

from synod_node import Node, RPCError

node = Node()


@node.on("generate")
async def generate(request):
    while True:
        try:
            await node.lin_kv.cas("lock", "free", "held", True)
            break
        except RPCError:
            pass
    number = await node.lin_kv.read("next", 0)
    await node.sleep(0.02)
    await node.lin_kv.write("next", number + 1)
    await node.lin_kv.write("lock", "free")
    node.reply(request, {"id": number})


node.run()
