// lin-kv as a proxy for the service that the argument names. With `cache`, it uses lin-kv but reads its own last write.
const { Node } = require("./synod_node.cjs");

const node = new Node();
const variant = process.argv[2];
const store = { "seq-kv": node.seqKv, "lww-kv": node.lwwKv }[variant] ?? node.linKv;
const cache = new Map();

node.on("read", async (request) => {
  node.reply(request, { value: cache.get(request.key) ?? (await store.read(request.key)) });
});
node.on("write", async (request) => {
  await store.write(request.key, request.value);
  if (variant === "cache") cache.set(request.key, request.value);
  node.reply(request);
});
node.on("cas", async (request) => {
  await store.cas(request.key, request.from, request.to);
  cache.delete(request.key);
  node.reply(request);
});

node.run();
