"""`synod challenge`: what there is to bring about, and the score of attempts that somebody saved."""

from __future__ import annotations

import sys

import click

from app.cli.base import Sentence, command, read_text, tell


@command("challenge")
@click.argument("what", type=click.Choice(["list", "score"]))
@click.argument("files", nargs=-1, metavar="[FILE]...")
def challenge(what: str, files: tuple[str, ...]) -> None:
    """Name the challenges (list), or score saved runs (score FILE.synod).

    An attempt is executed again, and its log is counted: it scores the same for everybody.
    Exit status 1 when one was not won, 2 when a file is no attempt.
    """
    from app.challenges.challenge import shipped_challenges
    from app.lessons.lesson import in_language
    from app.words.language import spoken

    if bool(files) != (what == "score"):
        raise Sentence("synod challenge list takes no FILE; synod challenge score takes at least one.")
    if what == "list":
        for one in shipped_challenges().values():
            tell(f"{one.id:22}{in_language(one.title, spoken())}")
        return
    won = [_scored(file) for file in files]
    sys.exit(0 if all(won) else 1)


def _scored(file: str) -> bool:
    """Whether it was won; the score is printed. Raises: Sentence."""
    from msgspec import ValidationError

    from app.challenges.attempt import attempt_of
    from app.challenges.score import WON, score
    from app.challenges.told import sentence, with_version_note
    from app.history.run_file import RunFileError, read
    from app.runs.engine import core_version
    from app.scenarios import ScenarioError, scenario_from
    from app.world.registry import decode_command

    try:
        saved = read(read_text(file, "saved run"))
        scenario = scenario_from(saved.scenario)
        for one in saved.commands:
            decode_command(one.command)
    except (RunFileError, ScenarioError, ValidationError) as error:
        raise Sentence(f"{file}: {error}") from None
    commands = [{"at_us": one.at_us, "command": one.command} for one in saved.commands]
    found = attempt_of(scenario, saved.seed, commands, saved.behaviour, core_version())
    if found is None:
        raise Sentence(f"{file}: this run is no attempt at a challenge; `synod challenge list` names them.")
    reached = score(found.challenge, commands, saved.until_us, found.modified)
    tell(f"{found.challenge.id}: {with_version_note(sentence(reached), found.version, core_version())}")
    return reached.state == WON
