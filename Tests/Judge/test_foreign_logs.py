"""A log starts only a program that the user has tested before, or types now."""

import json
import os
import pathlib
import shlex
import shutil
import subprocess

import pytest

from judge import run
from programs import DASHBOARD, LABORATORY, PATIENCE

# A node that leaves a file with the name of its argument, and ends.
NODE = """#!/bin/sh
: >"${0%/*}/started-$1"
read -r line
exit 1
"""
TEST = (LABORATORY, "test", "-w", "echo", "--node-count", "1", "--seed", "5", "--bin", "./node")


def started():
    """Returns the arguments with which the node was started, and forgets them."""
    marks = list(pathlib.Path().glob("started-*"))
    for mark in marks:
        mark.unlink()
    return sorted(mark.name.removeprefix("started-") for mark in marks)


@pytest.fixture(autouse=True)
def own_test(folder, monkeypatch):
    """Makes `store/latest`, a failed run of the user, and its copy `sent`."""
    monkeypatch.setenv("XDG_STATE_HOME", str(folder / "state"))
    pathlib.Path("node").write_text(NODE)
    os.chmod("node", 0o755)
    assert run(*TEST, "own").returncode != 0
    assert started() == ["own"]
    shutil.copytree("store/latest", "sent")


def forge(**members):
    """Changes the header of the log in `sent`."""
    log = pathlib.Path("sent/log.ndjson")
    header, rest = log.read_text().split("\n", 1)
    log.write_text(json.dumps(json.loads(header) | members, separators=(",", ":")) + "\n" + rest)


def test_a_copy_of_ones_own_run_is_shrunk_after_an_edit():
    pathlib.Path("node").write_text(NODE + "# edited\n")
    assert run(LABORATORY, "shrink", "sent").returncode == 0
    assert started() == ["own"]


@pytest.mark.parametrize("arguments", [["other"], ["own", "more"], [], ["it's \x1b[8m$(id)"]])
def test_other_arguments_are_refused_until_they_are_typed(folder, arguments):
    forge(command=[str(folder / "node"), *arguments])
    refused = run(LABORATORY, "shrink", "sent")
    assert refused.returncode == 2
    assert str(folder / "node") in refused.stderr and "\x1b" not in refused.stderr
    assert started() == []

    suggested = refused.stderr.splitlines()[-1].replace("gossip-lab", shlex.quote(LABORATORY), 1)
    assert run("sh", "-c", suggested).returncode == 0
    assert started() == (arguments[:1] or [""])
    assert run(LABORATORY, "shrink", "sent").returncode == 0


def test_the_run_of_another_user_is_refused(monkeypatch, folder):
    monkeypatch.setenv("XDG_STATE_HOME", str(folder / "other"))
    assert run(LABORATORY, "shrink", "store/latest").returncode == 2
    assert started() == []


@pytest.mark.parametrize("build", [["--build", ": >started-build"], ["--build=: >started-build"]])
def test_a_stored_build_is_refused_and_then_ignored(build):
    forge(arguments=[*build, *TEST[2:], "own"])
    refused = run(LABORATORY, "shrink", "sent")
    assert refused.returncode == 2 and "': >started-build'" in refused.stderr

    shrunk = run(LABORATORY, "shrink", "sent", "--bin", "./node", "--", "typed")
    assert shrunk.returncode == 0 and "--build" not in shrunk.stdout
    assert started() == ["typed"]


def test_the_repetition_names_the_program_that_has_run():
    forge(arguments=["-w", "echo", "--protocol", "foreign.py", "--", "foreign"])
    shrunk = run(LABORATORY, "shrink", "sent").stdout
    assert "/node -- own" in shrunk and "foreign" not in shrunk


def test_the_name_of_a_node_leads_to_no_other_folder():
    log = pathlib.Path("sent/log.ndjson")
    log.write_text(log.read_text().replace('"n0"', '"../n0"'))
    refused = run(LABORATORY, "shrink", "sent")
    assert refused.returncode == 2 and "a name has no slash" in refused.stderr
    assert started() == []


def test_the_dashboard_refuses_a_foreign_program(start_in_terminal, folder):
    forge(command=[str(folder / "node"), "other"])
    session = start_in_terminal(DASHBOARD, "--replay", "sent", columns=200)
    session.wait_for("q quit")
    session.press(":seek 100\r")
    session.wait_for("S minimal run")
    session.press("S")
    session.wait_for(f"not tested before: {folder}/node other")
    session.assert_quits()
    assert started() == []


def test_a_state_folder_that_cannot_be_written_changes_no_result(monkeypatch, folder):
    expected = run(*TEST, "own")
    monkeypatch.setenv("XDG_STATE_HOME", str(folder / "node"))
    ended = run(*TEST, "own")
    assert (ended.returncode, ended.stderr) == (expected.returncode, expected.stderr)


def test_concurrent_tests_are_all_remembered_and_old_ones_forgotten():
    history = pathlib.Path("state/gossip-tui/commands")
    for number in range(2_000):
        (history / f"{number}.json").touch()
        os.utime(history / f"{number}.json", (number, number))

    names = ["a", "b", "c"]
    tests = [
        subprocess.Popen([*TEST, "--store", name, name], stdout=subprocess.DEVNULL)
        for name in names]
    for test in tests:
        test.wait(PATIENCE)

    assert len(os.listdir(history)) < 1_100
    for name in names:
        assert run(LABORATORY, "shrink", f"{name}/latest").returncode == 0
