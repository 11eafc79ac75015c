"""Record the built-in lessons. This is a build step."""

import sys

from app.teaching.lessons.library import builtin_lessons
from app.teaching.recordings.lessons import prerecord
from app.teaching.script.errors import ScriptError

if __name__ == "__main__":
    try:
        prerecord(builtin_lessons())
    except ScriptError as error:
        sys.exit(str(error))
