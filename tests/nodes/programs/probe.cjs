// Exposes each feature of the library as a request. probe.py is the same in Python.
const { Node, RPCError } = require("./synod_node.cjs");

const node = new Node();
console.log("printed before run");
node.after(60, () => node.send("n1", { type: "minute" }));

node.on("init", async (request) => {
  if (request.load) await node.disk.read("state", null);
});
node.on("identify", (request) => {
  console.log("printed in a handler");
  node.reply(request, { id: node.id, peers: new Set(node.peers), sender: request.src });
});
node.on("ask", async (request) => {
  node.reply(request, { answer: (await node.rpc("n1", { type: "question" }, 2)).answer });
});
node.on("ask-twice", async () => {
  for (const call of [2, 1].map((timeout) => node.rpc("n1", { type: "question" }, timeout))) await call;
});
node.on("nap", async (request) => {
  await node.sleep(1);
  setTimeout(() => node.reply(request, { now: node.now(), clock: new Date().getTime() / 1000 }), 500);
});
node.on("tick", () => {
  const timer = node.every(1, () => node.send("n1", { type: "tock" }));
  node.after(2.5, timer.cancel);
});
node.on("draw", (request) => node.reply(request, { numbers: [node.random(), Math.random()] }));
node.on("refuse", () => {
  throw new RPCError(RPCError.ABORT, "no");
});
node.on("fail", async () => {
  await node.sleep(1);
  throw new Error("a mistake");
});
node.on("forget-await", (request) => node.reply(request, { value: node.linKv.read("x") }));

node.run();
