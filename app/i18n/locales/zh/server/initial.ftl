initial-unsupported = 协议 { $protocol } 不能从给定状态启动。
initial-unknown-node = { $node } 不是投票成员；投票成员有 { $allowed }。
initial-unknown-field = 在此协议中，{ $node } 没有 { $field } 字段；可用字段有 { $allowed }。
initial-bad-value = { $node } 在索引 { $index } 处的值必须是一行文本，最多 { $limit } 个字符。
initial-commit-beyond-log = { $node } 的提交索引是 { $commit }，但索引 { $index } 处没有条目。
initial-raft-bad-entry = { $node } 的条目 { $index } 必须是 1 到 { $limit } 的任期，后面可以跟一个值，例如“4 x=2”。
initial-raft-hole = { $node } 在索引 { $index } 处没有条目，后面却有。Raft 日志没有空洞，因为跟随者只在匹配的条目之后追加。
initial-raft-terms-decrease = { $node } 的条目 { $index } 属于任期 { $term }，而前一个条目属于任期 { $before }。日志中的任期不会递减。
initial-raft-above-term = { $node } 的条目 { $index } 属于任期 { $term }，但它的当前任期是 { $current }。服务器先进入某个任期，才会保存该任期的条目。
initial-raft-log-matching = { $node } 和 { $other } 在索引 { $index } 处的任期都是 { $term }，前一个条目却不同。日志匹配：两份日志若有相同的条目，则在它之前完全一致。
initial-raft-two-values = { $node } 和 { $other } 在索引 { $index }、任期 { $term } 的值不同。日志匹配：一个任期只有一个领导者，它对每个索引只写一次。
initial-raft-term-starts = 任期 { $term } 在 { $node } 上从索引 { $index } 开始，在 { $other } 上却从索引 { $later } 开始。一个任期只有一个领导者，且它只追加，所以该任期的条目从同一索引开始。
initial-raft-two-leaders = { $node } 和 { $other } 都是任期 { $term } 的领导者。选举安全：一个任期最多有一个领导者。
initial-raft-leader-vote = { $node } 是领导者，所以它的任期至少为 1，并且投票给了自己。
initial-raft-leader-lacks-own = { $node } 是任期 { $term } 的领导者，却没有该任期的条目 { $index }，而 { $other } 有。领导者只追加：领导者保留自己创建的所有条目。
initial-raft-leader-lacks-committed = 领导者 { $node } 没有条目 { $index }，而 { $other } 已提交该条目。领导者完整性：领导者拥有截至其任期已提交的所有条目。
initial-raft-vote-term = { $node } 在任期 { $term } 投票给了 { $other }，但 { $other } 不可能在该任期竞选过。候选人先进入新任期，再请求投票。
initial-raft-vote-candidate = { $node } 在任期 { $term } 投票给了 { $other }，但 { $other } 没有投给自己。候选人总是先投票给自己。
initial-raft-no-election = 任期 { $term } 有过领导者，这需要 { $majority } 票的多数派，但 { $nodes } 不可能投票给它。投票者必须已进入该任期，每个任期只投一票，并拒绝日志不如自己新的候选人。
initial-raft-branches = 任期 { $term } 有过领导者，这需要 { $majority } 票的多数派，但 { $nodes } 持有更早任期的条目，它们彼此冲突，且都比该领导者当时的日志新。选举时这些日志分别位于不同的服务器上，而这些服务器都不可能投票给它。
initial-raft-commits-differ = { $node } 和 { $other } 在索引 { $index } 处提交了不同的条目。状态机安全：所有服务器在同一索引提交相同的条目。
initial-raft-commit-minority = { $node } 已提交条目 { $index }，但只有 { $nodes } 存有它。已提交的条目始终保存在至少 { $majority } 个副本的多数派上。
initial-raft-commit-unsafe = { $node } 已提交条目 { $index }，但没有哪个领导者可能提交过它。提交需要该索引或其后有一个领导者本任期的条目，且多数派和之后的所有领导者都存有该条目。
initial-paxos-bad-ballot = { $node } 的提案编号“{ $text }”无效。请给出 1 到 { $limit } 的轮次，可附上提案者，例如 3 或 3.{ $proposer }。已选定的值请在末尾加 *。
initial-paxos-above-promise = { $node } 接受了提案编号 { $ballot }，高于它的承诺 { $promised }。接受一个提案会把承诺提高到该编号。
initial-paxos-two-values = { $node } 和 { $other } 在槽位 { $slot } 以提案编号 { $ballot } 接受了不同的值。一个提案编号只有一个值。
initial-paxos-not-prepared = 有值以提案编号 { $ballot } 被接受，但 { $nodes } 从未承诺该编号。提案者必须先得到法定人数（{ $quorum } 个）的承诺。
initial-paxos-own-ballot = { $node } 用过提案编号 { $ballot }，承诺的轮次却更低。在 Synod 中，副本先承诺自己的提案编号，以免重复使用。
initial-paxos-leader = 要以领导者身份启动，{ $node } 需要一个自己的提案编号，且包括它在内的法定人数（{ $quorum } 个）当前承诺的正是该编号。
initial-paxos-contradicts-chosen = { $nodes } 已在槽位 { $slot } 以提案编号 { $lower } 选定 { $other }，更高的编号 { $ballot } 却是 { $value }。所有更高的编号都必须提议已选定的值。
initial-paxos-not-adopted = 提案编号 { $ballot } 在槽位 { $slot } 的值是 { $value }，但承诺它的任何法定人数中，都有接受者以编号 { $lower } 接受了 { $other }。提案者必须采用报告中编号最高的值。
initial-paxos-not-chosen = { $node } 把槽位 { $slot } 的 { $value } 标为已选定。已选定的值必须保存在法定人数（{ $quorum } 个）上，且更高的提案编号没有别的值。如果只想检查一份日志，请把其中已选定的条目也填给其他副本。
initial-notation-unreadable = 无法识别“{ $text }”。{ $protocol ->
        [raft] 请用 1 到 { $limit } 的任期表示日志，例如“1 1 2”，也可以带上值：“1 x=3, 2 y=4”。
        [singledecree] 每行写一个接受者，包括 1 到 { $limit } 的提案编号和值，例如“3 blue”或“(3.1, blue)”。
       *[other] 请用 1 到 { $limit } 的提案编号和值表示日志，例如“1.1 x=3*, -, 2.1 y=4”，其中 * 表示已选定，- 表示空洞。
    }
initial-notation-ambiguous = “{ $text }”有多种读法。请省略索引，用逗号分隔条目，并给含数字的值加引号：1, 1 "add 5", 2 "7"。
initial-notation-several = “{ $text }”像是多份日志。请每个副本写一行，例如“s1: 1 1 2”。
initial-notation-repeated = “{ $text }”是同一个副本的第二行。每个副本请只写一行。
initial-notation-replicas = “{ $text }”没有对应的副本。最多只能有 { $limit } 个副本。
initial-notation-entries = 日志“{ $text }”超过了 { $limit } 个条目。
initial-notation-section = 请写出每个副本的名称，例如“s1: [1, 1, 2]”，接受者则写作“a1: 3 blue”。
initial-verdict-possible = 此状态可能出现。
initial-verdict-impossible = 此状态不可能出现：穷举搜索没有找到任何能到达它的历史。它仍然可以运行。
initial-verdict-limit = 无法确定此状态是否可能出现。它没有违反规则，但搜索达到上限时仍未找到历史。
initial-verdict-between = 无法确定此状态是否可能出现。它需要在给定的提案编号之前或之间另有提案，而搜索无法在其中安排那么多编号。
initial-verdict-per-slot = 如果每个槽位单独执行第一阶段，此状态就可能出现。搜索没有找到每个提案编号对所有槽位使用同一法定人数的历史。
initial-history-term = 任期 { $term }：{ $node } 由 { $voters } 选出。{ OPTIONAL($logs, before: "日志变为 ", after: "。") }{ OPTIONAL($commit, before: "它提交条目 ", after: "。") }
initial-history-ballot = 提案编号 { $ballot }{ OPTIONAL($slot, before: "，槽位 ") }：{ $quorum } 作出承诺，{ $voters } 接受 { $value }。
initial-opening-command = opening 只接受 put-key、set-requests 和 time-out-node，不接受 { $type }。其他命令请写入文件，交给 synod simulate --commands
