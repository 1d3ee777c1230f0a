"""Each help page is true for its own command."""

import json
import re
import subprocess

import pytest

from laboratory import output
from programs import DASHBOARD, LABORATORY, NODE, PATIENCE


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
        assert re.search(rf"{option} <.*?\(default: (.*?)\)", text)[1] in (
            value, "chosen by the search")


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
    (LABORATORY, "run --help-all", "holds up later ones to the same node; '--network ideal'"),
    (LABORATORY, "test --help", "test [<options>] [<argument> ...]"),
    (LABORATORY, "report --help", "report [<options>] <file> ..."),
])
def test_a_page_describes_its_command(program, line, words):
    assert words in page(program, line)


@pytest.mark.parametrize("command", ["run", "sweep", "race", "explain", "trace", "shrink"])
def test_the_default_load_is_that_of_a_run(command):
    scenario = json.loads(output("run", "--format", "json"))["scenario"]
    text = page(LABORATORY, f"{command} --help-all")
    for option in "rate", "time-limit":
        assert float(re.search(rf"--{option} <.*?\(default: (.*?)\)", text)[1]) == scenario[option]


@pytest.mark.parametrize(("program", "command"), [
    (LABORATORY, "advise"), (DASHBOARD, ""), (NODE, "")])
def test_a_command_with_another_time_limit_does_not_claim_that_of_run(program, command):
    text = page(program, f"{command} --help-all")
    assert re.search(r"--time-limit <.*?\(default: (.*?)\)", text)[1] != "20"


def listed(kind):
    return re.search(rf"The {kind} are (.*?)\.", page(LABORATORY, f"list {kind}"))[1].split(", ")


@pytest.mark.parametrize("kind", ["topologies", "protocols", "presets", "courses"])
def test_every_listed_name_is_described(kind):
    for name in listed(kind):
        assert page(LABORATORY, f"help {name}").startswith(f"{name}: ")


@pytest.mark.parametrize("program", [LABORATORY, DASHBOARD])
@pytest.mark.parametrize(("line", "beginning"), [
    ("help tree10", "tree10: a topology"),
    ("help imp3D", "imp3D: a topology"),
    ("help small-world:4:0.1", "small-world:4:0.1: a topology"),
    ("help gossip", "gossip: a protocol (another name for rumor)"),
    ("help PushSum", "PushSum: a protocol"),
    ("help 3e", "3e: a broadcast challenge"),
    ("help heap --help-all", "heap: a topology"),
    ("help presets", "The presets are maelstrom-grid"),
    ("help haep", "There is no help on 'haep'; did you mean 'heap'?"),
    ("help heep", "There is no help on 'heep'; did you mean 'heap'?"),
    ("help torus:abc", "'torus:abc' is not a valid topology: "),
    ("help grid+n0-n24", "grid+n0-n24: a topology"),
    ("help faults", "There is no help on 'faults'."),
    ("help --rate", "There is no help on '--rate'."),
    ("help none", "none: a protocol (no forwarding"),
    ("list protocol", "The protocols are flood"),
    ("list heap", "heap: a topology"),
    ("list metrics", "There is no list of 'metrics'. The lists are topologies, protocols"),
    ("list preests", "There is no list of 'preests'; did you mean 'presets'?"),
])
def test_help_and_list_answer_their_word(program, line, beginning):
    assert page(program, line).startswith(beginning)


def test_an_unknown_word_gets_the_choices():
    text = page(LABORATORY, "help faults")
    for kind in "subcommands", "topologies", "protocols", "presets", "courses":
        assert f"The {kind} are" in text


def test_each_topology_says_what_it_links():
    for name in listed("topologies"):
        assert f"{name}: a topology that links " in page(LABORATORY, f"help {name}")


def test_a_name_with_two_meanings_has_both_described():
    assert "gossip-tui lesson gossipsub" in page(LABORATORY, "help gossipsub")
    assert "--challenge 3d" in page(LABORATORY, "help 3d")
    assert re.search("rumor.*anti-entropy", page(LABORATORY, "help gossip"))


@pytest.mark.parametrize("command", [[DASHBOARD], [DASHBOARD, "--ascii"], [LABORATORY]])
def test_a_course_in_place_of_a_scenario_leads_to_its_lesson(command):
    # The protocol gossipsub runs as a scenario.
    for course in sorted(set(listed("courses")) - set(listed("protocols"))):
        ended = subprocess.run(
            [*command, course], capture_output=True, text=True, timeout=PATIENCE, check=False)
        assert ended.returncode == 2
        assert f"Try: gossip-tui lesson {course}\n" in ended.stderr
