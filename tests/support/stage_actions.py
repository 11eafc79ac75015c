"""Run the simulator for static/src/shell/stage_actions.svelte.test.ts, which picks actions from the stage's menus.

Each line of input is a JSON request, and gets one line of output.
"""

from __future__ import annotations

import sys

import msgspec

from app.scripting import Error, Run


def main() -> None:
    for line in sys.stdin:
        request, rejected = msgspec.json.decode(line), []
        if "scenario" in request:
            run, sent = Run(request["scenario"], request["seed"], request.get("settings")), 0
        for command in request.get("commands", ()):
            try:
                run.do(command.pop("type"), **command)
            except Error as error:
                rejected.append(str(error))
        run.advance(request["seconds"])
        response = {
            "entries": [(it.seq, it.at_us, it.cause, it.event, it.changes()) for it in run.entries[sent:]],
            "head_us": round(run.now_s * 1e6),
            "rejected": rejected,
            "violations": [verdict.code for verdict in run.verdicts if verdict.status == "invalid"],
        }
        sent = len(run.entries)
        print(msgspec.json.encode(response).decode(), flush=True)


if __name__ == "__main__":
    main()
