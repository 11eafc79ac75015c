origin-challenge = 挑战“{ $title }”的一次尝试
origin-future = 试验 { $seed }（共 { $count } 次），始于 { $run } 的 { $at_us }
origin-side = 使用调度配置 { $profile } 的对比运行
origin-finding = 反例：{ $sentence }
origin-measurement = { $question } 测量中的一次试验（种子 { $seed }）
origin-storm = { $protocol } 上的随机故障，种子 { $seed }
origin-trace = 集群轨迹重放
origin-cluster = 导入的集群，含 { $nodes } 个节点
origin-file = { HAS($run) ->
    [yes] 导入自运行 { $run }
   *[no] 由命令文件创建
  }
origin-branch = 在 { $at_us } 从 { $run } 创建的分支
origin-talk = { HAS($source) ->
    [yes] 由运行 { $source } 制作的演示
   *[no] 从文件或链接打开的演示
  }
origin-detour = 在 { $at_us } 从演示 { $run } 创建的临时分支
origin-demo = 为演示“{ $title }”创建
origin-lesson = 为课程“{ $title }”而录制
origin-repeat = { $source } 的重复运行
origin-experiment = 为实验 { $name } 记录
origin-reset = 由 { $replaces } 重置而来
