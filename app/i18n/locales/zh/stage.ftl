# The stage: menus, gestures and labels.

stage-more = 更多…
stage-back = 返回图示

## Replicas

stage-paxos-round = 编号 { $round }
stage-raft-round = 任期 { $round }
stage-reaches = 连通 { $count }/{ $all }
stage-one-way = 仅单向连通
stage-time-out = 立即超时（竞选领导者）
stage-follow-election = 跟踪它的选举
stage-isolate-zone = 隔离可用区 { $zone }
stage-pre-vote = 预投票已开启：只要多数副本仍能收到 { $leader } 的消息，超时就不会发起选举。
stage-fact-none = 无
stage-fact-nobody = 无
stage-fact-paxos-round = 提案编号
stage-fact-paxos-vote = 已承诺给
stage-fact-paxos-committed = 已选定至槽位
stage-fact-paxos-entry = { $slot }（提案编号 { $round }）
stage-fact-raft-round = 任期
stage-fact-raft-vote = 已投票给
stage-fact-raft-committed = 提交索引
stage-fact-raft-entry = { $slot }（任期 { $round }）
stage-fact-last = 最后一个条目

## Clients

stage-invitation = 写入…
stage-request = 键和值，例如 x=7
stage-write = 写入
stage-read = 读取
stage-via = 发送给
stage-via-unreachable = { $node }（不可达）
stage-via-any = 任一副本，失败时重试

## Messages

stage-paxos-message = { $message }，编号 { $round }
stage-deliver-message = 立即送达
stage-drop-message = 丢弃
stage-delay-message = 延迟 1 s
stage-duplicate-message = 复制
stage-message-done = 已{ $action }。
stage-also-here = 此处还有：{ $message }
stage-messages = 传输中的消息…
stage-families = 消息类型…

## The network

stage-network = 网络
stage-network-hint = 画线穿过链路即可切断
stage-heal-network = 恢复网络
stage-line-separates = 将 { $nodes } 与其余机器隔开
stage-click-to-heal = 点击即可恢复
stage-all-machines = 显示每台机器
