"""A long step shows that it is alive, in a terminal and in a log."""

import os
import pathlib
import subprocess

import pytest


@pytest.mark.parametrize("line, first, second", [
    ("", "", ""),
    ("[$i/200] Compiling Engine File.swift", ", build step 60", ", build step 120"),
    ("[$i\u2009/\u2009200] Engine", ", build step 60", ", build step 120"),
    ("◇ Test case passing 1 argument to flood(_:) started.", ", test case 60", ", test case 120"),
    ("....s... [ $((i / 2))%]", ", 30 %", ", 60 %"),
], ids=["other output", "swift build", "swift build 6.4", "swift test", "pytest"])
def test_a_log_gets_a_line_each_minute(project, line, first, second):
    # Each line takes a second on a clock that `read` moves.
    script = """source scripts/build.sh
        unset SECONDS; SECONDS=0
        read() { SECONDS=$((SECONDS + 1)); builtin read -r line || { SECONDS=0; false; }; }
        with_progress work 0 log bash -c "$1" """
    work = f'for i in {{1..150}}; do echo "{line}"; done; exit 3'
    ended = subprocess.run(["bash", "-c", script, "-", work], capture_output=True, text=True)

    assert ended.stderr == f"  work: 60 s so far{first}\n  work: 120 s so far{second}\n"
    assert ended.returncode == 3
    assert pathlib.Path("log").read_bytes().count(b"\n") == 150


@pytest.mark.parametrize("counter, shown", [
    ("[%d/600] Compiling Engine File.swift", "building: about 45 s left"),
    ("[%d\u2009/\u2009600] Engine", "building: 15 s so far, build step 150"),
], ids=["6.3", "6.4"])
def test_a_first_build_shows_the_time_left_or_else_its_step(project, counter, shown):
    script = """source scripts/build.sh
        unset SECONDS; SECONDS=0
        read() { SECONDS=$((SECONDS + 1)); builtin read -r line || { SECONDS=0; false; }; }
        follow_progress echo 600"""
    lines = "".join(f"{counter}\n" % step for step in range(10, 151, 10))
    said = subprocess.check_output(["bash", "-c", script], input=lines, text=True)
    assert said.splitlines()[-1] == shown


def test_a_step_is_named_at_its_start_and_does_not_wait_for_an_orphan(machine):
    os.mkfifo("proceed")
    machine.add_swift("*--build-tests) cat proceed & ;;")
    assert machine.run("scripts/test").startswith("  build: started\n")
    pathlib.Path("proceed").write_text("")


@pytest.mark.parametrize("columns", [80, 30])
def test_a_terminal_shows_progress_until_the_result_replaces_it(
        machine, start_in_terminal, columns):
    os.mkfifo("proceed")
    machine.add_swift("*--build-tests) echo '[7/9] Compiling Engine File.swift'; cat proceed ;;")
    session = start_in_terminal(
        "env", "-i", f"PATH={machine.folder}/bin", "TERM=xterm", "scripts/test", columns=columns)
    session.wait_for("s so far, build")

    pathlib.Path("proceed").write_text("")
    session.assert_ends(0)
    assert "7 tests passed" in session.text and "so far" not in session.text
