"""Series that must pass, runs under stress, and logs that cannot be shrunk."""

import json
import pathlib
import re
import shlex
import sys

import pytest

from judge import command, run
from programs import LABORATORY, NODE

TALKATIVE = """
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print("here")
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
"""

KEEPS_VALUES = """
import json, sys
values = []
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    values += [body["message"]] if "message" in body else []
    if body["type"] == "read":
        reply["messages"] = FOUND
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
"""


def talkative(*options):
    """Returns the ended test of a node whose runs are valid, but have a proven mistake."""
    return run(
        LABORATORY, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--forgiving",
        "--seed", "5", *options, "--bin", sys.executable, "--", "-I", "-S", "-c", TALKATIVE)


def test_a_series_names_the_mistakes_of_valid_runs():
    ended = talkative("--runs", "3")
    assert ended.returncode == 0
    assert ended.stdout.startswith(
        "valid as in Maelstrom, but not passed in 3 of 3 runs: 3 times not a message")


def test_they_fail_a_series_that_must_pass():
    ended = talkative("--until-failure", "--must-pass", "--format", "json")
    assert ended.returncode == 1
    assert json.loads(ended.stdout)["runs"][0]["failure"] == "not passed (not a message)"


def test_a_run_under_stress_is_shrunk_and_repeated_under_stress():
    words = command("echo", "--time-limit", "0.2", "--stress", mistake="wrong-echo")
    assert run(*words).returncode == 1
    lines = run(LABORATORY, "shrink", "store/latest").stdout.splitlines()
    assert "--stress" in next(line for line in lines if line.startswith("repeat")).split()


def test_a_correct_node_passes_a_series_under_stress():
    words = command("echo", "--time-limit", "1", "--stress", "--runs", "4", "--must-pass")
    ended = run(*words)
    assert ended.returncode == 0
    assert ended.stdout.startswith("all 4 runs valid")


@pytest.mark.parametrize(("length", "state"), [(0, "empty"), (5, "cut off"), (-20, "cut off")])
def test_a_log_from_a_full_disk_is_not_shrunk(length, state):
    assert run(*command("echo", "--time-limit", "0.2", mistake="wrong-echo")).returncode == 1
    log = pathlib.Path("store/latest/log.ndjson")
    log.write_bytes(log.read_bytes()[:length])
    ended = run(LABORATORY, "shrink", "store/latest")
    assert ended.returncode == 2
    assert f"is {state}, so the run has no verdict. Its disk was full" in ended.stderr


def test_a_correct_node_passes_the_minimal_run_of_a_node_that_crashes_in_a_read():
    node = pathlib.Path("node.py")
    words = ["-w", "broadcast", "--node-count", "1", "--time-limit", "2", "--seed", "93247"]
    program = ["--bin", sys.executable, "--", "-I", "-S", str(node.resolve())]
    node.write_text(KEEPS_VALUES.replace("FOUND", "sys.exit(1)"))
    assert run(LABORATORY, "test", *words, *program).returncode == 255
    lines = run(LABORATORY, "shrink", "store/latest").stdout.splitlines()
    assert re.match(r"minimal +1 node, [1-9]\d* request", lines[0])
    repeat = shlex.split(next(line for line in lines if line.startswith("repeat")))
    node.write_text(KEEPS_VALUES.replace("FOUND", "values"))
    assert run(LABORATORY, *repeat[2:]).returncode == 0


@pytest.mark.parametrize(("options", "status", "result"), [
    ([], 2, "valid"), (["--dissemination", "flood"], 1, "not passed: lost values")])
def test_challenge_3d_must_pass_under_partitions_too(options, status, result):
    ended = run(
        LABORATORY, "test", "--challenge", "3d", "--node-count", "5", "--time-limit", "1",
        "--seed", "1", "--bin", NODE, "--", *options)
    assert ended.returncode == status
    assert re.search(rf"^partitions +a second run, with seed \d+: {result}$", ended.stdout, re.M)


def test_a_seed_that_cuts_no_link_is_reported():
    words = command("echo", "--time-limit", "1", "--nemesis", "partition", "--seed", "3")
    assert "no link was ever cut" in run(*words).stdout
