init-written = 已写入 { $path }
init-up-to-date = { $path } 已是最新版本
init-kept = { $path } 已存在，未作改动
init-library-differs = { $path } 与当前版本的库不同，未作改动。如需替换，请加上 --update-library
init-next = 运行以下命令测试节点：
