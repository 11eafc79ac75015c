id: timed-out-write
title: {en: A write times out, zh: 写入超时}
subject: consensus
order: 8
about:
  en: "A client gives up waiting for a reply, so did its write happen?"
  zh: "客户端等不到答复而放弃了，它的写入到底生效了吗？"
source:
  en: 'Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 6.3'
  zh: 'Ongaro，《Consensus: Bridging Theory and Practice》（2014），第 6.3 节'
cluster:
  protocol: multipaxos
  replicas: 3
  workload: {per_1000_s: 0, session: {implicit: true, retry_us: 2000000, timeout_us: 5000000}}
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    rest_s: 2
    claim: {leader: true}
    parts: [replicas]
    notes:
      en: "The client, w1, retries for five seconds and then reports a timeout. We make two of its writes time out, and look at the replicas, which a real client cannot do."
      zh: "客户端 w1 会重试五秒，然后报告超时。我们让它的两次写入都超时，再看看副本上的情况，这是真实的客户端做不到的。"
  - title: {en: "The reply is lost", zh: "答复丢失"}
    let: {head: $leader}
    say:
      en: "{head} commits x=1, but no reply can reach w1."
      zh: "{head} 提交了 x=1，但答复无法送达 w1。"
    do:
      - {type: cut-link, each: [s1, s2, s3], src: $each, dst: w1}
      - {type: put-key, client: w1, key: x, value: "1", via: $head}
    until: {key: x, value: "1"}
    rest_s: 0.5
    claim: {leader: $head, unless: {served: 1}}
    look: {machine: [$head, w1], slot: $slot_of(x)}
    notes:
      en: "The links to the client are cut in one direction. Its requests arrive, and the replies do not."
      zh: "通往客户端的链路被单向切断。它的请求能够到达，答复却回不来。"
  - title: {en: "A timeout, but the write happened", zh: "超时了，但写入已生效"}
    say:
      en: "w1 gives up, although x=1 is on every replica."
      zh: "w1 放弃了，尽管每个副本上都已有 x=1。"
    until: {happened: operation-ended}
    claim: {stored_on: [s1, s2, s3], value: x, unless: {served: 1}}
    look: {machine: w1, slot: $slot_of(x)}
    notes:
      en: "Its retries carried the same request number, so the write took effect once. All that the client saw was silence."
      zh: "它的重试带有相同的请求编号，所以写入只生效了一次。而客户端看到的只有沉默。"
  - title: {en: "A timeout, and the write did not happen", zh: "超时了，写入也没有生效"}
    say:
      en: "Now the requests are lost instead, and w1 gives up on y=2, which no replica has."
      zh: "这一次丢失的是请求，w1 放弃了 y=2，没有任何副本收到它。"
    do:
      - {type: heal-network}
      - {type: cut-link, each: [s1, s2, s3], src: w1, dst: $each}
      - {type: put-key, client: w1, key: y, value: "2", via: $head}
    until: {happened: operation-ended}
    claim: {stored_on: [], value: y, unless: {served: 1}}
    look: {machine: w1}
    notes:
      en: "The client saw exactly the same as before: five seconds of silence. The outcome is the opposite."
      zh: "客户端看到的和刚才完全一样：五秒钟的沉默。结果却恰好相反。"
  - title: {en: "Reading the key", zh: "读取这个键"}
    let: {written: $slot_of(x)}
    say:
      en: "The network heals, and w1 reads x=1, a value whose write had timed out."
      zh: "网络恢复后，w1 读到了 x=1，而写入这个值的操作曾经超时。"
    do: [{type: heal-network}, {type: get-key, client: w1, key: x, via: $head}]
    until: {served: 1}
    claim: {returned: "1", of: w1}
    look: {machine: w1, slot: $written}
    notes:
      en: "A read can show that a write has happened. It cannot show that one never will, because a delayed request may still arrive."
      zh: "读取可以证明写入已经生效，却不能证明它永远不会生效，因为延迟的请求仍可能到达。"
  - title: {en: "What to remember", zh: "要点回顾"}
    say:
      en: "A timeout means that the outcome is unknown: the write may have happened, may never happen, or may yet."
      zh: "超时意味着结果未知：写入可能已经生效，可能永远不会生效，也可能稍后才生效。"
    claim: {key: x, value: "1", broken: 0}
    parts: [replicas, log]
    notes:
      en: "Never treat a timeout as a failure. Retry with the same request number, or make the write safe to repeat."
      zh: "不要把超时当作失败。应当用相同的请求编号重试，或者让写入可以安全地重复执行。"
