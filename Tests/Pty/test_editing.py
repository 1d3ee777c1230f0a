"""Editing the topology with the mouse and with keys."""

import json
import pathlib
import re
import shlex
import subprocess

from programs import LABORATORY, PATIENCE

ESCAPE, ENTER = "\x1b", "\r"
MAP_COLUMNS = 72


def laboratory(*arguments):
    """Returns the laboratory's JSON output."""
    return json.loads(subprocess.run(
        [LABORATORY, *arguments, "--format", "json"], capture_output=True, text=True,
        timeout=PATIENCE, check=True).stdout)


def cell(session, name):
    """Returns the column and the row of a node on the map, as in a mouse report."""
    for row, line in enumerate(session.emulator.display[2:], 3):
        if found := re.search(f"{name}(?![0-9])", line[:MAP_COLUMNS]):
            return f"{found.start() + 1};{row}"
    raise AssertionError(f"{name} is not on the map:\n{session.text}")


def drag(session, source, destination, prompt):
    start, end = cell(session, source), cell(session, destination)
    session.press(f"{ESCAPE}[<0;{start}M{ESCAPE}[<32;{end}M")
    session.wait_for(prompt)
    session.press(f"{ESCAPE}[<0;{end}m")


def test_two_dragged_links_are_compared_and_the_printed_line_repeats_the_run(dashboard):
    session = dashboard("--no-intro")
    session.press(" ")
    session.wait_for("space resume")
    drag(session, "n0", "n24", "release to link n0 and n24")
    session.wait_for("grid + 1 link against grid")
    drag(session, "n4", "n20", "release to link n4 and n20")
    session.wait_for("grid + 2 links against grid + 1 link")
    session.press(":export here.json" + ENTER)
    session.wait_for("wrote here.json")
    session.assert_quits()
    printed = "".join(session.emulator.display).split("# Screenshot: ")[0]
    program, *arguments = shlex.split(printed.rpartition("Ctrl-C quits now")[2])
    assert program == "gossip-tui"
    assert re.search("link n0 n24@.*link n4 n20@", " ".join(arguments))
    here = json.loads(pathlib.Path("here.json").read_text(encoding="utf-8"))
    assert laboratory("run", *arguments) == here

    again = dashboard(*arguments)
    again.wait_for("grid + 2 links against grid + 1 link")
    again.assert_quits()


def test_a_topology_that_is_built_with_keys_is_saved(dashboard):
    session = dashboard("--topology", "line", "--node-count", "3")
    for keys, answer in [
        (":select n2" + ENTER + "A", "new run with n3, linked to n2"),
        ("a", "link from n3: select the other node"),
        (":select n0" + ENTER + "a", "linked n3 and n0"),
        ("s", "wrote the topology to topology-1.dot; e saves the whole run"),
    ]:
        session.press(keys)
        session.wait_for(answer)
    session.assert_quits()
    saved = pathlib.Path("topology-1.dot").read_text(encoding="utf-8")
    assert re.findall(r"n\d -- n\d", saved) == ["n0 -- n1", "n0 -- n3", "n1 -- n2", "n2 -- n3"]
    assert saved.count("pos=") == 4
