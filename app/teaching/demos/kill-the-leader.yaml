id: kill-the-leader
title: {en: Kill the leader, zh: 使领导者宕机}
subject: consensus
order: 1
about:
  en: "The leader crashes, a majority elects a new one, and no committed write is lost."
  zh: "领导者宕机，多数派选出新的领导者，已提交的写入不会丢失。"
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
  - let: {old: $leader}
    say:
      en: "{old} is the leader. Every write, such as a=1, goes through it and is committed once a majority has accepted it."
      zh: "{old} 是领导者。所有写入（例如 a=1）都经过它，得到多数派接受后即为提交。"
    look: {slot: $slot_of(a)}
    do: {type: put-key, client: w1, key: a, value: "1"}
    until: {key: a, value: "1", served: 1}
    rest_s: 1
    claim: {leader: $old}
  - say:
      en: "Now {old} crashes. It loses its memory but keeps its disk."
      zh: "现在 {old} 宕机了：内存中的状态丢失，磁盘上的数据还在。"
    look: {machine: $old}
    parts: [replicas]
    do: {type: kill-node, node: $old}
    until: {down: $old}
    rest_s: 1
  - say:
      en: "Its heartbeats stop. The first follower to time out starts an election, and becomes leader if a majority supports it."
      zh: "心跳中断了。最先超时的跟随者发起选举，获得多数派支持后成为领导者。"
    parts: [replicas]
    until: {leader_other_than: $old}
    within_s: 20
  - let: {new: $leader}
    say:
      en: "{new} is the new leader. A client writes b=2, which is committed without {old}."
      zh: "{new} 成为新的领导者。客户端写入 b=2，没有 {old} 也能提交。"
    look: {slot: $slot_of(b)}
    do: {type: put-key, client: w1, key: b, value: "2"}
    until: {key: b, value: "2", served: 1}
    rest_s: 1
    claim: {leader: $new, quorum_without: $old}
  - let: {slot: $slot}
    say:
      en: "{old} restarts from its disk, rejoins as a follower and catches up."
      zh: "{old} 从磁盘恢复，以跟随者身份重新加入并补齐日志。"
    look: {machine: $old}
    do: {type: restart-node, node: $old}
    until: {all_up: true, same_ballot: true, of: $old, applied_at_least: $slot}
    within_s: 20
    claim: {leader: $new}
  - say:
      en: "All replicas are in sync again. No committed write was lost."
      zh: "所有副本再次同步，已提交的写入没有丢失。"
    rest_s: 2
    claim: {same_ballot: true, broken: 0, key: a, value: "1"}
