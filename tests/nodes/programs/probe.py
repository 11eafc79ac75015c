"""Exposes each feature of the library as a request. probe.cjs is the same in JavaScript."""

import random
import time

from synod_node import Node, RPCError

node = Node()
print("printed before run")
node.after(60, lambda: node.send("n1", {"type": "minute"}))


@node.on("init")
async def init(request):
    if "load" in request:
        await node.disk.read("state", None)


@node.on("identify")
def identify(request):
    print("printed in a handler")
    node.reply(request, {"id": node.id, "peers": set(node.peers), "sender": request.src})


@node.on("ask")
async def ask(request):
    node.reply(request, {"answer": (await node.rpc("n1", {"type": "question"}, 2))["answer"]})


@node.on("ask-twice")
async def ask_twice(request):
    for call in [node.rpc("n1", {"type": "question"}, timeout) for timeout in (2, 1)]:
        await call


@node.on("nap")
async def nap(request):
    await node.sleep(1.5)
    node.reply(request, {"now": node.now(), "clock": time.time()})


@node.on("tick")
def tick(request):
    timer = node.every(1, lambda: node.send("n1", {"type": "tock"}))
    node.after(2.5, timer.cancel)


@node.on("draw")
def draw(request):
    node.reply(request, {"numbers": [node.random(), random.random()]})


@node.on("refuse")
def refuse(request):
    raise RPCError(RPCError.ABORT, "no")


@node.on("fail")
async def fail(request):
    await node.sleep(1)
    raise ValueError("a mistake")


@node.on("forget-await")
def forget_await(request):
    node.reply(request, {"value": node.lin_kv.read("x")})


@node.on("block")
def block(request):
    time.sleep(1)


node.run()
