"""Replays of traces, runs and sweeps."""

import json
import os
import pathlib
import re

import pytest

from laboratory import LONG_RUN, output, refusal, run
from programs import LABORATORY

CTRL_C = "\x03"
SMALL = ["--node-count", "5", "--time-limit", "1", "--recovery", "2s"]


@pytest.fixture
def trace():
    """The path of a trace."""
    output("trace", *SMALL, "--fault", "cut n3|* at 200ms for 300ms", "--output", "trace.ndjson")
    return pathlib.Path("trace.ndjson")


def test_a_trace_is_replayed_from_a_file_and_from_a_pipe(trace):
    lines = trace.read_text().splitlines()
    replay = output("replay", "trace.ndjson")
    assert re.fullmatch(
        rf"scenario     .*, seed 42\nevents       {len(lines) - 2}, all as in the file\n"
        rf"digest       {json.loads(lines[-1])['digest']}\n", replay)
    assert output("replay", "-", input=trace.read_text()) == replay


@pytest.mark.parametrize("form", ["json", "ndjson"])
def test_a_run_is_replayed_from_its_report(form):
    report = run("run", *SMALL, "--format", form).stdout
    pathlib.Path("run.json").write_text(report)
    replay = output("replay", "run.json")
    assert "\nruns         1, as in the file\n" in replay
    assert f"digest       {json.loads(report)['digest']}\n" in replay


def test_a_report_on_who_is_alive_is_replayed():
    options = ("--dissemination", "memberlist", "--node-count", "4", "--fault", "kill n2 at 1s")
    report = run("run", *options, "--rate", "1", "--format", "json").stdout
    assert "membership" in json.loads(report)
    pathlib.Path("run.json").write_text(report)
    assert "\nruns         1, as in the file\n" in output("replay", "run.json")


def test_the_runs_of_a_sweep_are_replayed():
    output(
        "sweep", *SMALL, "--topology", "grid,heap", "--runs", "5", "--output", "runs.ndjson")
    assert output("replay", "runs.ndjson") == "runs         10, all as in the file\n"


def test_the_command_in_the_error_makes_an_edited_file_right(trace, shell):
    whole = trace.read_text()
    lines = whole.splitlines(keepends=True)
    trace.write_text("".join(lines[:20] + lines[21:]))
    error = refusal("replay", "trace.ndjson", says=["'trace.ndjson', line 21: it was edited"])
    command = re.search(r"write the trace again with '(gossip-lab .*)'\.$", error, re.MULTILINE)[1]
    assert shell(command).returncode == 0
    assert trace.read_text() == whole
    output("replay", "trace.ndjson")


def test_a_terminal_is_not_made_to_obey_what_a_file_has_in_it(trace):
    trace.write_text(trace.read_text().replace('"sent"', '"se\x1b[2Jnt"', 1))
    error = refusal("replay", "trace.ndjson", says=[r'"se\u{1b}[2Jnt"'])
    assert "\x1b" not in error


def test_what_cannot_be_read_is_refused():
    pathlib.Path("bytes").write_bytes(bytes(range(256)) * 100)
    for path, part in (
        ("none", "No such file"), (".", "it is a directory"), ("bytes", "it is not text"),
    ):
        refusal("replay", path, says=[f"'{path}'", part, "'gossip-lab trace'"])
    refusal("replay", says=["<file>"])


@pytest.mark.skipif(not os.path.exists("/dev/zero"), reason="this system has no /dev/zero")
def test_a_line_without_end_is_refused(shell):
    ended = shell("tr '\\0' x < /dev/zero | gossip-lab replay -")
    assert (ended.returncode, ended.stdout) == (2, "")
    assert "line 1: it has more than 64 MiB" in ended.stderr


@pytest.fixture
def interrupt(start_in_terminal):
    def interrupt(command):
        """Runs a shell command, and ends it with Ctrl-C when it shows its progress."""
        session = start_in_terminal("bash", "-c", command, columns=100)
        session.wait_for("million events")
        session.press(CTRL_C)
        assert session.wait_for_end() == 130
        return session
    return interrupt


def test_a_run_that_ctrl_c_ended_is_refused(interrupt):
    interrupt(f"{LABORATORY} run --format json {' '.join(LONG_RUN)} > run.json")
    assert '"partial": true' in pathlib.Path("run.json").read_text()
    refusal("replay", "run.json", says=["ended early"])


def test_ctrl_c_ends_a_replay_without_a_word(interrupt):
    session = interrupt(f"{LABORATORY} trace {' '.join(LONG_RUN)} | {LABORATORY} replay -")
    assert "Error" not in session.text
