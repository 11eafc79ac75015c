export-entries = 全部日志条目
export-operations = 客户端的请求与响应
export-pods = 每个 Pod 的调度位置和结果
export-sqlite = 日志和状态时段，用于 SQL 查询
export-jepsen = 客户端历史，用于 Jepsen 和 Porcupine
export-shiviz = 用于 ShiViz 的日志
export-perfetto = 用于 Perfetto 和 chrome://tracing 的跟踪记录
export-html = 离线页面，可在任何浏览器中回放
