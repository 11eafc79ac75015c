"""Node programs: nodes that run outside Synod and speak Maelstrom's JSON protocol.

The simulation never runs a program. It logs each program's input as an event and receives its output as a command,
so a recorded run replays without the program. `app.nodes.harness` connects the processes.
"""
