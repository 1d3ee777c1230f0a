"""Many runs of one test, side by side."""

import json
import os
import pathlib
import shlex
import signal
import subprocess
import sys
import time

import pytest

from judge import command, run
from programs import LABORATORY, PATIENCE
from programs import NODE as OUR_NODE


def series(mistake, *options):
    words = command(
        "echo", "--time-limit", "1", "--format", "json", *options, mistake=mistake)
    ended = run(*words)
    return ended.returncode, json.loads(ended.stdout)


# Notes, whenever it starts, how many of its kind are alive.
COUNTING_NODE = """\
#!/bin/sh
echo $$ >> "$1/pids"
for pid in $(cat "$1/pids"); do [ -d "/proc/$pid" ] && printf + >> "$1/alive"; done
echo >> "$1/alive"
exec "$2"
"""


@pytest.mark.skipif(sys.platform != "linux", reason="needs an affinity mask and virtual time")
@pytest.mark.parametrize("limit", ["affinity", "Slurm"])
def test_one_allowed_core_makes_one_run_at_a_time(limit):
    node = pathlib.Path("node.sh")
    node.write_text(COUNTING_NODE)
    node.chmod(0o755)
    if limit == "affinity":
        prefix = ["taskset", "-c", str(min(os.sched_getaffinity(0)))]
    else:
        prefix = ["env", "SLURM_CPUS_PER_TASK=1"]
    ended = run(
        *prefix, LABORATORY, "test", "--challenge", "3a", "--seed", "1", "--runs", "4",
        "--bin", "./node.sh", "--", os.getcwd(), OUR_NODE)
    assert ended.returncode == 0, ended
    assert pathlib.Path("alive").read_text().split() == ["+"] * 4


def test_all_runs_of_a_right_node_are_valid():
    status, report = series("none", "--runs", "5")
    assert status == 0
    assert report["failure-count"] == 0
    # Each run has a seed and a folder of its own.
    assert [run["seed"] for run in report["runs"]] == [5, 6, 7, 8, 9]
    assert len({run["store"] for run in report["runs"]}) == 5


def test_the_first_failure_ends_the_series():
    status, report = series("crash", "--until-failure")
    assert status == 255
    assert report["runs"][0]["failure"] == "a node ended by itself"
    assert len(report["runs"]) < 5


NODE = """#!{python} -IS
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "echo" and {is_wrong}:
        body["echo"] = "something else"
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({{"src": message["dest"], "dest": message["src"], "body": body}}), flush=True)
"""


@pytest.mark.alone
def test_a_change_of_the_program_runs_its_failures_first(tmp_path):
    program = tmp_path / "node.py"

    def write(is_wrong, comment=""):
        new = tmp_path / "new"
        new.write_text(NODE.format(python=sys.executable, is_wrong=is_wrong) + comment)
        new.chmod(0o755)
        new.rename(program)

    write(is_wrong=True)
    watch = subprocess.Popen(
        [
            LABORATORY, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--seed",
            "5", "--watch", "--bin", program],
        stdout=subprocess.PIPE, text=True, cwd=tmp_path)
    with watch:
        assert watch.stdout.readline().startswith("INVALID")
        lines = iter(watch.stdout.readline, "")
        # The last line about the shortest run, which it has found in the meantime.
        assert any(line.startswith("repeat ") for line in lines)
        write(is_wrong=True, comment="# still wrong\n")
        assert any(line == "node.py has changed.\n" for line in lines)
        assert next(lines).startswith("minimal run  still fails: ")
        write(is_wrong=False)
        assert any(line == "node.py has changed.\n" for line in lines)
        assert next(lines).split() == ["minimal", "run", "valid", "now"]
        assert next(lines).split() == ["seed", "5", "valid", "now"]
        assert next(lines).startswith("VALID")
        watch.send_signal(signal.SIGINT)
        assert watch.wait(PATIENCE) == 130


@pytest.mark.alone
def test_a_node_that_needs_its_whole_cluster_is_not_said_to_fail_once_it_is_fixed(tmp_path):
    program = tmp_path / "node.py"

    def write(is_wrong):
        new = tmp_path / "new"
        new.write_text(NODE.format(python=sys.executable, is_wrong=is_wrong))
        new.chmod(0o755)
        new.rename(program)

    write(is_wrong=True)
    words = [
        LABORATORY, "test", "-w", "echo", "--node-count", "2", "--time-limit", "1", "--seed", "5",
        "--watch", "--bin", program]
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True, cwd=tmp_path) as watch:
        try:
            lines = iter(watch.stdout.readline, "")
            assert any(line.startswith("repeat ") for line in lines)
            write(is_wrong='False or body["type"] == "init" and not body["node_ids"][1]')
            assert any(line == "node.py has changed.\n" for line in lines)
            assert next(lines).startswith("minimal run  inconclusive: ")
            assert next(lines).startswith("repeat ")
            assert next(lines).split() == ["seed", "5", "valid", "now"]
        finally:
            watch.send_signal(signal.SIGINT)


def test_the_shortest_run_is_told_from_top_to_bottom():
    words = command("echo", "--time-limit", "1", mistake="wrong-echo")
    assert run(*words).returncode == 1
    ended = run(LABORATORY, "shrink", "store/latest")
    lines = ended.stdout.splitlines()
    assert ended.returncode == 0
    assert lines[0].startswith("minimal      1 node")
    assert "fails in 10 of 10 runs" in lines[0]
    assert any("a client asks n0: echo" in line for line in lines)
    repeat = next(line for line in lines if line.startswith("repeat"))
    assert run(LABORATORY, *shlex.split(repeat)[2:]).returncode == 1


def test_a_program_that_does_not_start_shows_its_error(tmp_path):
    program = tmp_path / "node.py"
    program.write_text(f"#!{sys.executable}\nimport nothing_like_this\n")
    program.chmod(0o755)
    ended = run(
        LABORATORY, "test", "-w", "echo", "--node-count", "1", "--runs", "40", "--seed", "5",
        "--bin", program)
    assert ended.returncode == 255
    # Two runs are enough to see that.
    assert ended.stdout.startswith("fails in 2 of 2 runs")
    assert "No module named 'nothing_like_this'" in ended.stdout
    assert "shrink" not in ended.stdout


def test_a_series_that_is_ended_keeps_its_results():
    words = command("echo", "--time-limit", "1", "--runs", "1000")
    series = subprocess.Popen(words, stdout=subprocess.PIPE, text=True)
    with series:
        latest = "store/latest/results.json"
        deadline = time.monotonic() + PATIENCE
        while not os.path.exists(latest):
            assert time.monotonic() < deadline
        series.terminate()
        assert "(1000 were asked for)" in series.stdout.readline()
        assert series.wait(PATIENCE) == 130
