serve-not-direct = 没有令牌时，Synod 只响应来自本机的直接请求。如果使用代理，请把 SYNOD_URL 设为浏览器中的地址，重启 Synod，再打开它输出的链接。
serve-stopped-early = 已停止，不再等待。已确认的命令均已保存，各运行会在下次启动时恢复。
serve-database-no-locks = 数据库 { $path } 所在的文件系统（如网络驱动器）不支持文件锁。请用 SYNOD_DATABASE_URL=sqlite:///PATH 把它放在本地磁盘上。
