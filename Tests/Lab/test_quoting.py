"""Names with special characters stay text: for a shell, a terminal and other programs."""

import json
import pathlib
import re

import pytest

from laboratory import output, run
from programs import NODE

SHORT = ["--time-limit", "1", "--rate", "5"]
CONTROLS = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]")


@pytest.mark.parametrize("name", [
    "a'\u0301;echo MARK;'\u0301.txt", "\u0d4e';echo MARK;\u0d4e'.txt",
    "a\nrepeat echo MARK\r\n.txt", "a\x1b[2J\x9b\t\u00a0%s\\'\"!$(echo MARK).txt",
], ids=["combining", "prepending", "lines", "controls"])
def test_the_printed_command_repeats_a_run_on_a_file_of_any_name(shell, name):
    pathlib.Path(name).write_text("a b\n")
    text = output("run", "--topology", name, *SHORT)
    (command,) = re.findall("^repeat +(.*)", text, re.MULTILINE)
    again = shell('sh -c "$(cat)"', input=command)
    assert (again.stdout, again.stderr) == (text, "")


@pytest.mark.parametrize("name", ["-line.txt", "--line.txt", "--seed", "-h"])
def test_the_printed_command_repeats_a_run_on_a_file_that_looks_like_an_option(shell, name):
    pathlib.Path(name).write_text("a b\n")
    text = output("run", f"--topology={name}", "--seed", "3", *SHORT)
    (command,) = re.findall("^repeat +(.*)", text, re.MULTILINE)
    again = shell(command)
    assert (again.stdout, again.stderr) == (text, "")


def test_listed_jobs_repeat_a_sweep_on_a_file_that_looks_like_an_option(shell):
    pathlib.Path("-line.txt").write_text("a b\n")
    sweep = ["sweep", "--topology=-line.txt", "--runs", "2", *SHORT]
    jobs = shell(output(*sweep, "--list-jobs"))
    assert (jobs.stdout, jobs.stderr) == (output(*sweep), "")


def test_a_contender_may_look_like_an_option():
    pathlib.Path("-line.txt").write_text("a b\n")
    text = output("race", "--time-limit=1", "--rate=5", "--runs=1", "--", "-line.txt", "line")
    assert "--topology=-line.txt" in text


def test_the_tester_suggests_commands_for_a_store_that_looks_like_an_option(shell):
    tested = run(
        "test", "-w", "broadcast", "--seed", "1", "--node-count", "3", "--time-limit", "3",
        "--rate", "20", "--store=-store", "--bin", NODE,
        "--", "--protocol", "none", "--gossip-mode", "none")
    (explain,) = re.findall("^explain +(.*) shows", tested.stdout, re.MULTILINE)
    assert shell(explain).returncode == 0
    assert "shrink ./-store/broadcast/" in tested.stdout


def test_no_format_has_the_control_characters_of_a_name():
    names = ["a\x9b2J", 'b"\u0301', "c\u202e"]
    lists = {names[0]: [names[1]], names[1]: [names[0], names[2]], names[2]: [names[1]]}
    pathlib.Path("\x9b.json").write_text(json.dumps(lists))
    for form in ("text", "json", "dot"):
        assert not CONTROLS.search(output("topology", "\x9b.json", "--format", form))
    report = json.loads(output("topology", "\x9b.json", "--format", "json"))
    assert report["bridge-names"] == [names[:2], names[1:]]
    log = output("trace", "--topology", "\x9b.json", *SHORT, "--format", "shiviz")
    assert not CONTROLS.search(log)
    clocks = [json.loads(line.split(" ", 1)[1]) for line in log.splitlines()[2::2]]
    assert {host for clock in clocks for host in clock} == {"a_2J", "b_\u0301", "c_"}
