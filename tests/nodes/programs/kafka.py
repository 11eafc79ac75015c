"""kafka with each log in `lin-kv`.

Bugs: a `blind-write` instead of cas, a poll that returns only the `newest` messages, or one that `repeats` the last.
"""

import sys

from synod_node import Node, RPCError

node, variant, committed = Node(), sys.argv[1], {}


@node.on("send")
async def send(request):
    log = await node.lin_kv.read(request["key"], [])
    try:
        if variant == "blind-write":
            await node.lin_kv.write(request["key"], [*log, request["msg"]])
        else:
            await node.lin_kv.cas(request["key"], log, [*log, request["msg"]], create=True)
    except RPCError as error:
        raise RPCError(RPCError.ABORT) if error.code == RPCError.PRECONDITION_FAILED else error from None
    node.reply(request, {"offset": len(log)})


@node.on("poll")
async def poll(request):
    batches = {}
    for key, offset in request["offsets"].items():
        log = list(enumerate(await node.lin_kv.read(key, [])))
        start = offset - 1 if variant == "repeats" and 0 < offset < len(log) else offset
        batches[key] = log[start:][-3:] if variant == "newest" else log[start:][:3]
    node.reply(request, {"msgs": batches})


@node.on("commit_offsets")
def commit_offsets(request):
    committed.update(request["offsets"])
    node.reply(request)


@node.on("list_committed_offsets")
def list_committed_offsets(request):
    node.reply(request, {"offsets": {key: committed[key] for key in request["keys"] if key in committed}})


node.run()
