practice-election-question = 当前没有领导者{ $count ->
        [0] 。
       *[other] ，且 { $down } 一直处于宕机状态。
    }哪些副本能赢得下一次选举？请选出所有可能当选的副本。
practice-election-outcome =
    { $node } 的最后一个条目位于索引 { $index }，任期为 { $term }。它得到 { $voters } 的选票，{ $won ->
        [yes] 可以当选。
       *[no] 无法当选。
    }
practice-election-rule = 候选人需要 { $majority } 张选票，包括它自己的一票。如果候选人最后一个条目的任期比自己的低，或者任期相同但日志更短，副本就会拒绝投票。
practice-safe-question = 当前没有领导者，也没有传输中的消息。{ $node } 的哪些条目是安全的，即不会被今后的任何领导者覆盖？
practice-safe-choice =
    { $count ->
        [0] 都不安全
        [1] 只有条目 1
       *[other] 条目 1 至 { $count }
    }
practice-safe-kept =
    只有 { $winners } 能赢得选举，而它们都有{ $count ->
        [1] 条目 1。
       *[other] 条目 1 至 { $count }。
    }
practice-safe-lost =
    { $majority ->
        [yes] 尽管多数派保存了条目 { $index }，它仍不安全。
       *[no] 条目 { $index } 不安全。
    }{ $node } 没有这个条目，却能凭 { $voters } 的选票当选，随后就会覆盖它。
practice-safe-rule = 只有当缺少某个条目的副本都不可能当选时，这个条目才是安全的。正因如此，领导者只对自己任期内的条目按副本数量来判断是否提交。
practice-proposal-question = p1 希望 { $value } 被选定。它的准备请求使用提案编号 { $number }，只到达了 { $reached }，它们的响应也都已送达。p1 会在接受请求中发送哪个值？
practice-proposal-nothing = 不会发送接受请求
practice-proposal-refuses = { $node } 拒绝，因为它已经承诺了 { $number }。
practice-proposal-empty = { $node } 作出承诺，它还没有接受过任何值。
practice-proposal-reports = { $node } 作出承诺，并报告它在提案编号 { $number } 下接受的 { $value }。
practice-proposal-rule =
    { $outcome ->
        [refused] p1 得到的承诺不足三个，因此不能发送接受请求，必须用更高的提案编号重试。
        [free] 没有任何承诺报告了值，因此更低的提案编号过去和将来都不可能选定任何值。p1 可以提议 { $value }。
       *[adopted] p1 必须提议各承诺所报告的提案编号最高的值：{ $value }。其他接受者保存了什么并不重要。
    }
practice-election-nobody = 都不能
practice-stepped-down = 假设领导者已经卸任。{ $question }
practice-values-question = 提案者用更高的提案编号发出准备请求，运行中的接受者以任意顺序响应。它的接受请求{ OPTIONAL($slot, before: "（槽位 ", after: "）") }可能发送什么？请选出所有可能的情况。
practice-values-own = 它自己的新值
practice-values-quorum = 如果承诺来自 { $nodes }，{ $free ->
        [yes] 则没有报告任何值，它可以提议自己的值。
       *[no] 它必须提议 { $value }。
    }
practice-values-rule = 提案者需要法定人数（{ $quorum } 个）的承诺，并且必须提议其中报告的提案编号最高的值。
