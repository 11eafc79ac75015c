"""txn-list-append on one node, with a thread per request and no library. Bug: the lists are `thread-local`."""

import json
import sys
import threading
import types

lock = threading.Lock()
state = threading.local() if sys.argv[1] == "thread-local" else types.SimpleNamespace()


def execute(f, key, value):
    values = vars(state).setdefault(key, [])
    if f == "append":
        values.append(value)
    return [f, key, list(values) if f == "r" else value]


def handle(message):
    request = message["body"]
    with lock:
        body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
        if "txn" in request:
            body["txn"] = [execute(*step) for step in request["txn"]]
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


for line in sys.stdin:
    threading.Thread(target=handle, args=(json.loads(line),)).start()
