"""An interpreter for a small part of the POSIX shell. It predicts a command's output, run time and exit code.

Nothing is executed. `syntax` parses, `interpreter` evaluates, `programs` has the known programs, and `deferred` represents
values that the simulation cannot know, such as those of Secrets.
"""
