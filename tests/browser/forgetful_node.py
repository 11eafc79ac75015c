"""A deterministic g-set node that keeps its set only in memory, so that a crash loses it."""

import json
import sys


def send(src, dest, **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def main():
    node, peers, elements = "", [], []
    send("", "synod", type="deterministic")
    for line in sys.stdin:
        message = json.loads(line)
        body, result = message["body"], {}
        if body["type"] == "init":
            node = body["node_id"]
            peers = [peer for peer in body["node_ids"] if peer != node]
        elif body["type"] == "read":
            result = {"value": elements}
        else:
            elements.append(body["element"])
            print(f"<b>stored</b> {body['element']}", file=sys.stderr, flush=True)
        for peer in peers if body["type"] == "add" else ():
            send(node, peer, type="copy", element=body["element"])
        if "msg_id" in body:
            send(node, message["src"], type=f"{body['type']}_ok", in_reply_to=body["msg_id"], **result)
        send(node, "synod", type="idle")


if __name__ == "__main__":
    main()
