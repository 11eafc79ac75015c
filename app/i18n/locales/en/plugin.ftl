# Messages that differ in a run of a plugin's protocol. Each ID is `plugin-` followed by the ID that it overrides.

plugin-name-storage = node
plugin-event-configuration-in-force = The nodes are { $members }
plugin-fault-ring-sentence = Each node can reach only its two neighbours
plugin-fault-bridge-sentence = The nodes are split in two; only { $node } can reach both sides
plugin-ui-diagram-lanes = Nodes
plugin-ui-role-storage = node
plugin-ui-nothing-selected = Select a node or a message.
plugin-ui-selected-gone = Message { $id } is not in flight at this moment.
