"""The unoptimized laboratory, with which scripts/lab starts."""

import os
import pathlib
import subprocess
import sys

import pytest

from judge import run
from programs import LABORATORY, NODE, PATIENCE, ROOT

QUICK = str(ROOT / ".build/programs/quick/gossip-lab")
PYTHON = ["--bin", os.path.realpath(sys.executable), "--", "-I", "-S"]

# Answers clients, and then does what its argument says with each value.
RESTLESS_NODE = """
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body, me = message["body"], message["dest"]
    def send(dest, **body):
        print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
    if body["type"] == "init":
        names = body["node_ids"]
        successor = names[(names.index(me) + 1) % len(names)]
        values = set()
    if body["type"] == "broadcast":
        values.add(body["message"])
        if sys.argv[1] == "loop":
            send(successor, type="broadcast", message=body["message"])
        else:
            for number in range(20_000):
                send(successor, type="noise", number=number)
    if "msg_id" in body:
        reply = {"messages": list(values)} if body["type"] == "read" else {}
        send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **reply)
"""


@pytest.fixture(autouse=True)
def is_built():
    assert pathlib.Path(QUICK).exists(), "run scripts/lab first, which builds it"


def quick(*arguments, text=None):
    """Runs the program as if a script had started it that prints its own arguments."""
    script = pathlib.Path("lab")
    script.write_text('#!/bin/sh\necho "script: $*"\n')
    script.chmod(0o755)
    return subprocess.run(
        [QUICK, *arguments], env={**os.environ, "GOSSIP_LAB_COMMAND": "./lab"}, input=text,
        text=True, capture_output=True, timeout=PATIENCE, check=False)


def restless(habit):
    pathlib.Path("node.py").write_text(RESTLESS_NODE)
    return ["test", "--challenge", "3b", "--seed", "1", *PYTHON, os.path.abspath("node.py"), habit]


@pytest.mark.parametrize("line", [
    "run --node-count 20000", "run --runs 500", "race grid heap --runs 300",
    "sweep --topology grid,heap --runs 300", "trace --node-count 20000",
    "explain 0 --node-count 20000", "shrink --node-count 1000",
    "topology heap --node-count 200000"])
def test_much_work_goes_back_to_the_script_for_an_optimized_build(line):
    ended = quick(*line.split())
    assert ended.stdout == f"script: --optimized {line}\n"
    assert "without an optimized build" in ended.stderr


def test_a_small_run_gives_the_report_of_the_optimized_build_with_the_users_script():
    expected = run(LABORATORY, "run", "blog-heap").stdout
    assert "gossip-lab run" in expected
    assert quick("run", "blog-heap").stdout == expected.replace("gossip-lab ", "./lab ")


@pytest.mark.alone
@pytest.mark.parametrize("challenge, node", [
    ("3c", [*PYTHON, str(ROOT / "docs/examples/node.py")]),
    ("3c", ["--bin", NODE, "--", "flood", "grid"]), ("3e", ["--bin", NODE])])
def test_it_gives_the_verdict_of_the_optimized_tester_or_leaves_the_test_to_it(challenge, node):
    words = ["test", "--challenge", challenge, "--seed", "1", *node]
    ended, expected = quick(*words), run(LABORATORY, *words)
    if ended.stdout.startswith("script: --optimized"):
        # Only the load of 3e can be too much, and only on a slow or busy machine.
        assert challenge == "3e"
    else:
        assert ended.returncode == expected.returncode
        assert ended.stdout.split()[:3] == expected.stdout.split()[:3]


@pytest.mark.alone
@pytest.mark.parametrize("options", [[], ["--runs", "2"]])
def test_a_test_that_it_cannot_keep_up_with_blames_no_node(options):
    words = restless("noise")
    words[1:1] = options
    ended = quick(*words)
    assert ended.stdout == f"script: --optimized {' '.join(words)}\n"
    assert "this unoptimized tester cannot keep up" in ended.stderr

    report = run(LABORATORY, "report", "store/latest").stdout
    assert report.startswith("NO VERDICT   this unoptimized tester")
    assert "cause" not in report and "also" not in report


@pytest.mark.alone
def test_values_that_circulate_need_no_optimized_build():
    ended = quick(*restless("loop"))
    assert "values that they already know" in " ".join(ended.stdout.split()), ended.stdout


@pytest.mark.alone
def test_a_graph_from_a_pipe_is_not_lost_to_the_script():
    words = restless("noise")
    words[1:1] = ["--topology", "/dev/stdin"]
    ended = quick(*words, text="a b\nb c\nc d\nd e\n")
    assert ended.returncode == 255 and "use './lab --optimized'" in ended.stderr
