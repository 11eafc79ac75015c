// unique-ids without a library. Bug: with `no-node-id`, every node counts the same numbers.
const readline = require("node:readline");

let count = 0;

readline.createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const response = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "generate") response.id = process.argv[2] === "no-node-id" ? ++count : `${dest}-${++count}`;
  setTimeout(() => console.log(JSON.stringify({ src: dest, dest: src, body: response })), 5);
});
