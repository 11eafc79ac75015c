"""txn-rw-register and txn-list-append, with the database in `lin-kv`. The argument is the isolation level."""

import sys

from synod_node import Node, RPCError

node, level, cached = Node(), sys.argv[1], {}


def execute(steps, snapshot, latest):
    """Return the completed steps and the new database. A key is read from the snapshot until it is written."""
    written, results = {}, []
    for f, key, value in steps:
        name = str(key)
        if f != "r":
            written[name] = value if f == "w" else [*(latest | written).get(name, []), value]
        results.append([f, key, (snapshot | written).get(name) if f == "r" else value])
    return results, latest | written


async def commit(steps, snapshot):
    global cached
    validated = {
        "none": [],
        "read-committed": [],
        "snapshot-isolation": [str(key) for f, key, _ in steps if f != "r"],
    }.get(level, [str(key) for _, key, _ in steps])
    while True:
        latest = cached = await node.lin_kv.read("database", {})
        if any(snapshot.get(name) != latest.get(name) for name in validated):
            raise RPCError(RPCError.TXN_CONFLICT)
        results, changed = execute(steps, snapshot, latest)
        try:
            await node.lin_kv.cas("database", latest, changed, create=True)
            return results
        except RPCError as error:
            if error.code != RPCError.PRECONDITION_FAILED:
                raise


async def commit_in_steps(steps):
    """Commit each step alone, so that others see intermediate values."""
    return [(await commit([step], await node.lin_kv.read("database", {})))[0] for step in steps]


@node.on("txn")
async def txn(request):
    steps = request["txn"]
    if level == "serializable" and all(f == "r" for f, _, _ in steps):
        results = execute(steps, cached, cached)[0]
    elif level == "none":
        results = await commit_in_steps(steps)
    else:
        results = await commit(steps, await node.lin_kv.read("database", {}))
    node.reply(request, {"txn": results})


node.run()
