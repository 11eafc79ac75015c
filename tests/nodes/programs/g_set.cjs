// g-set by gossip, with the set on the disk. Bugs: it sends each element only `once`, or keeps the set in `memory`.
const { Node } = require("./synod_node.cjs");

const node = new Node();
const variant = process.argv[2];
let elements = new Set();
let added = [];
let recent = [];

node.on("init", async () => {
  added = await node.disk.read("added", []);
  elements = new Set(added);
});
node.on("add", async (request) => {
  added.push(request.element);
  if (variant !== "memory") await node.disk.write("added", added);
  elements.add(request.element); // Only now, or a crash could undo what a client has read.
  recent.push(request.element);
  node.reply(request);
});
node.on("read", (request) => node.reply(request, { value: elements }));
node.on("gossip", (message) => message.elements.forEach((element) => elements.add(element)));
node.every(2, () => {
  for (const peer of node.peers) node.send(peer, { type: "gossip", elements: variant === "once" ? recent : elements });
  recent = [];
});

node.run();
