# Class mode (app/server/classes/classroom.py).

class-default-name = 学生 { $number }
class-lecturer-name = 教师
class-lecturer-link = 教师链接（请勿公开）：{ $link }
class-join-link = 学生加入链接：{ $link }
class-unreachable = 其他设备无法访问这个地址。请连接网络并在其上监听（--host 0.0.0.0），或用 --url 指定代理的 URL。
class-other-addresses = 如果学生打不开链接，请用 --url 指定本机的另一个地址后重启：{ $addresses }
