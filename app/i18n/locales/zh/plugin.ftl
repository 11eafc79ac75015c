# Messages that differ in a run of a plugin's protocol. Each ID is `plugin-` followed by the ID that it overrides.

plugin-name-storage = 节点
plugin-event-configuration-in-force = 节点为 { $members }
plugin-fault-ring-sentence = 每个节点只能连通相邻的两个节点
plugin-fault-bridge-sentence = 节点被分成两组，只有 { $node } 能连通两边
plugin-ui-diagram-lanes = 节点
plugin-ui-role-storage = 节点
plugin-ui-nothing-selected = 请选择一个节点或一条消息。
plugin-ui-selected-gone = 消息 { $id } 此刻不在传输中。
