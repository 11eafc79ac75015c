"""An echo, broadcast and kafka node that misbehaves as its argument says. It uses the deterministic extension if offered."""

import json
import os
import subprocess
import sys
import threading

behaviour = sys.argv[1]
deterministic = "SYNOD_SEED" in os.environ
me, peers, messages, logs = "", [], [], {}


def write(text):
    if behaviour != "no-flush":
        os.write(1, text.encode())


def send(dest, body, src=None):
    write(
        json.dumps({"src": src or me, "dest": dest, "body": body})
        + ("" if behaviour == "no-newline" else "\n")
    )


def hang():
    threading.Event().wait()


def on_echo(src, body):
    ok = {"type": "echo_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]}
    print("handling", body["echo"], file=sys.stderr, flush=True)
    actions = {
        "not-json": lambda: write("debug: hello\n"),
        "not-a-message": lambda: write('{"type": "echo_ok"}\n'),
        "too-deep": lambda: send(src, {**ok, "echo": json.loads("[" * 150 + "]" * 150)}),
        "unknown-source": lambda: send(src, ok, src="me"),
        "unknown-destination": lambda: send("n99", ok),
        "no-reply-id": lambda: send(src, {"type": "echo_ok", "echo": body["echo"]}),
        "wrong-type": lambda: send(src, {**ok, "type": "echo"}),
        "missing-field": lambda: send(src, {"type": "echo_ok", "in_reply_to": body["msg_id"]}),
        "error-without-code": lambda: send(src, {**ok, "type": "error"}),
        "refuses": lambda: send(src, {**ok, "type": "error", "code": 11}),
        "sometimes-refuses": lambda: send(
            src, {**ok, "type": "error", "code": 11} if body["msg_id"] == 2 else ok
        ),
        "exits": lambda: sys.exit("out of ideas"),
        "hangs": hang,
        "long-line": lambda: write("x" * 5_000_000),
        "floods": lambda: write((json.dumps({"src": me, "dest": src, "body": ok}) + "\n") * 30_000),
        "after-idle": lambda: write('{"src":"n0","dest":"synod","body":{"type":"idle"}}\n{}\n'),
        "wrong-wake-time": lambda: send("synod", {"type": "idle", "wake_us": 1.5}),
        "nondeterministic": lambda: send(src, {**ok, "pid": os.getpid()}),
    }
    actions.get(behaviour, lambda: send(src, ok))()


def poll(key, offset):
    records = list(enumerate(logs.get(key, ())))
    return {"truncates": records[offset:3], "rereads": records}.get(behaviour, records[offset : offset + 2])


def on_message(src, body):
    global me, peers
    kind = body["type"]
    ok = {"type": f"{kind}_ok", "in_reply_to": body.get("msg_id")}
    if kind == "init":
        me, peers = body["node_id"], body["node_ids"]
        wrong = {"wrong-init": {"type": "ok"}, "rejects-init": {"type": "error", "text": "no handler"}}
        send(src, wrong.get(behaviour, ok))
    elif kind == "send":
        logs.setdefault(body["key"], []).append(body["msg"])
        send(src, {**ok, "offset": len(logs[body["key"]]) - 1})
    elif kind == "poll":
        send(src, {**ok, "msgs": {key: poll(key, offset) for key, offset in body["offsets"].items()}})
    elif kind == "echo":
        on_echo(src, body)
    elif kind == "gossip":
        messages.append(body["message"])
    else:
        for peer in peers if kind == "broadcast" else ():
            send(peer, {"type": "gossip", "message": body["message"]})
        send(src, {**ok, "messages": messages, "offsets": {}})


if behaviour == "has-children":
    idle = [sys.executable, "-c", "import threading; threading.Event().wait()"]
    children = [subprocess.Popen(idle, start_new_session=detached).pid for detached in (False, True)]
    print("pids", os.getpid(), *children, file=sys.stderr, flush=True)
if deterministic:
    send("synod", {"type": "deterministic"})
for line in sys.stdin:
    message = json.loads(line)
    on_message(message["src"], message["body"])
    if deterministic:
        send("synod", {"type": "idle"})
hang()
