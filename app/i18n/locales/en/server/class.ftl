# Class mode (app/server/classes/classroom.py).

class-default-name = Student { $number }
class-lecturer-name = Lecturer
class-lecturer-link = Lecturer (keep this link private): { $link }
class-join-link = Students join at: { $link }
class-unreachable = Other devices cannot reach this address. Connect to a network and listen on it (--host 0.0.0.0), or pass the URL of a proxy with --url.
class-other-addresses = If students cannot open the link, restart with --url and another address of this computer: { $addresses }
