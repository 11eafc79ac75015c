"""Record the built-in lessons and the tour. This is a build step."""

import sys

from app.teaching.demos.library import known_demos
from app.teaching.lessons.library import builtin_lessons
from app.teaching.recordings.demos import record_demo
from app.teaching.recordings.lessons import prerecord, record
from app.teaching.script.errors import ScriptError

if __name__ == "__main__":
    tour = known_demos()["tour"]
    try:
        prerecord(
            [*builtin_lessons(), tour], lambda file: record_demo(file) if file is tour else record(file)
        )
    except ScriptError as error:
        sys.exit(str(error))
