"""Each help page is true for its own command."""

import re
import subprocess

import pytest

from laboratory import output
from programs import DASHBOARD, LABORATORY, PATIENCE


def page(program, line):
    text = subprocess.check_output([program, *line.split()], text=True, timeout=PATIENCE)
    return " ".join(text.split())


def test_the_defaults_of_advise_are_those_of_its_runs():
    answer = output("advise", "--goal", "p99 <= 2s", "--node-count", "5")
    used = dict(re.findall(r"(--\S+) (\S+)", answer.splitlines()[-1]))
    del used["--node-count"], used["--runs"]
    assert used["--protocol"] == "memberlist"

    text = page(LABORATORY, "advise --help-all")
    for option, value in used.items():
        assert re.search(rf"{option} <.*?\(default: (.*?)\)", text)[1] == value


@pytest.mark.parametrize(("program", "line", "words"), [
    (LABORATORY, "--help", "list [<kind>]"),
    (LABORATORY, "list --help", "USAGE: gossip-lab list [<kind>]"),
    (DASHBOARD, "--help", "help [<name>]"),
    (DASHBOARD, "--help-all", "--intro, --no-intro"),
    (DASHBOARD, "help article", "gossip-tui lesson article"),
    (DASHBOARD, "lesson --help", "lesson [<options>] [<lesson>] [<chapter>]"),
    (DASHBOARD, "lesson --help", "The courses are basics, article"),
    (DASHBOARD, "lesson --help", "--auto"),
    (DASHBOARD, "lesson --help", "The playback speed. (default: set by each chapter)"),
    (LABORATORY, "test --help", "test [<options>] [<argument> ...]"),
    (LABORATORY, "report --help", "report [<options>] <file> ..."),
])
def test_a_page_describes_its_command(program, line, words):
    assert words in page(program, line)
