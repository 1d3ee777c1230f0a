"""Names with special characters stay text: for a shell, a terminal and other programs."""

import json
import pathlib
import re

import pytest

from laboratory import output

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
