"""The command `synod init`, which writes a node library and a starter node."""

from __future__ import annotations

import os
import shlex
from pathlib import Path

import click

from app.cli.base import CliError, command
from app.cli.output import echo
from app.environment.manual import Topic, manual_url
from app.environment.release import program_words
from app.i18n import translate

LIBRARIES = Path(__file__).parents[2] / "nodes" / "libraries"

PYTHON_STARTER = '''\
#!/usr/bin/env python3
"""An echo node. The methods of Node are documented in synod_node.py."""

from synod_node import Node

node = Node()


@node.on("echo")
def echo(request):
    node.log("echo from", request.src)
    node.reply(request, {"echo": request["echo"]})


node.run()
'''

JAVASCRIPT_STARTER = """\
#!/usr/bin/env node
// An echo node. The methods of Node are documented in synod_node.cjs.

const { Node } = require("./synod_node.cjs");

const node = new Node();

node.on("echo", (request) => {
  node.log("echo from", request.src);
  node.reply(request, { echo: request.echo });
});

node.run();
"""

GO_STARTER = """\
// An echo node. The methods of Node are documented in synod_node.go.
package main

import "log"

func main() {
\tnode := NewNode()
\tnode.On("echo", func(request Message) (Body, error) {
\t\tvar body struct{ Echo any }
\t\trequest.Decode(&body)
\t\tlog.Println("echo from", request.Src)
\t\treturn Body{"echo": body.Echo}, nil
\t})
\tnode.Run()
}
"""
GO_MODULE = "module node\n\ngo 1.21\n"

# A .js file would be an ES module below a package.json with "type": "module".
LANGUAGES = {
    "python": (".py", PYTHON_STARTER),
    "javascript": (".cjs", JAVASCRIPT_STARTER),
    "go": (".go", GO_STARTER),
}
"""Language -> the file extension and the starter node."""

TEMPLATES = {
    "echo": ("echo", "--time-limit 10"),
    "raft": (
        "raft-election",
        (
            "--node-count 3,5 --time-limit 5 --latency 30 --nemesis partition,duplication,reordering"
            " --nemesis-interval 1 --seeds 200"
        ),
    ),
}
"""Template -> the workload and the other options of its first test."""


@command("init")
@click.argument("folder", default=".", metavar="[FOLDER]")
@click.option("--language", type=click.Choice(tuple(LANGUAGES)), default="python", show_default=True)
@click.option("--template", type=click.Choice(tuple(TEMPLATES)), default="echo", show_default=True)
@click.option("--update-library", is_flag=True)
def init(folder: str, language: str, template: str, update_library: bool) -> None:
    """Write the files that are missing, and print the command that tests the node."""
    files = _starter_files(language, template)
    program = Path(folder) if language == "go" else Path(folder, next(iter(files)))
    try:
        if not os.path.lexists(folder):
            Path(folder).mkdir(parents=True)
        echo(_write_library(Path(folder, f"synod_node{LANGUAGES[language][0]}"), update_library))
        for name, text in files.items():
            echo(_write_starter(Path(folder, name), text))
    except OSError as error:
        path = str(error.filename or folder)
        raise CliError(translate("test-cannot-write", path=path, problem=str(error.strerror))) from None
    workload, options = TEMPLATES[template]
    words = [*program_words(), "test", "-w", workload, "--bin", os.path.join(".", program).removesuffix("/.")]
    if template == "raft":
        echo(f"\n{translate('init-raft-tutorial', url=manual_url(Topic.RAFT_TUTORIAL))}")
    echo(f"\n{translate('init-next')}\n  {shlex.join(words)} {options}")


def _starter_files(language: str, template: str) -> dict[str, str]:
    """Return the name and the text of each file that the user may edit, the program first. Raises CliError."""
    extension, starter = LANGUAGES[language]
    if template == "echo":
        files = {f"node{extension}": starter}
    elif language == "javascript":
        raise CliError(translate("init-raft-language"))
    else:
        names = (f"raft{extension}", f"raft_base{extension}")
        files = {name: (LIBRARIES / "raft" / name).read_text("utf-8") for name in names}
    return files | ({"go.mod": GO_MODULE} if language == "go" else {})


def _write_library(path: Path, update: bool) -> str:
    """Write the library unless another version is there, and return what happened."""
    content = (LIBRARIES / path.name).read_bytes()
    if path.exists() and path.read_bytes() == content:
        return translate("init-up-to-date", path=str(path))
    if os.path.lexists(path) and not update:
        return translate("init-library-differs", path=str(path))
    path.write_bytes(content)
    return translate("init-written", path=str(path))


def _write_starter(path: Path, text: str) -> str:
    """Write a file unless it exists, and return what happened. A script is made executable."""
    if os.path.lexists(path):
        return translate("init-kept", path=str(path))
    mode = 0o777 if text.startswith("#!") else 0o666
    with open(path, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
        file.write(text.encode())
    return translate("init-written", path=str(path))
