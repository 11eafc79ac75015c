// echo after a delay, which needs a timer.
const { Node } = require("./synod_node.cjs");

const node = new Node();

node.on("echo", async (request) => {
  await node.sleep(0.02);
  node.reply(request, { echo: request.echo });
});

node.run();
