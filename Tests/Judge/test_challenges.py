"""A challenge is passed only if all its conditions were checked."""

import json
import pathlib
import random
import re
import shlex
import sys

import pytest

from judge import run, unwrapped
from programs import LABORATORY, NODE

SILENT = ["--dissemination", "none"]
SLOW = ["flood", "--topology", "star", "--batch-interval", "3s", "--gossip-mode", "push"]
# Options that leave the run that of the challenge, and options that do not.
HARMLESS = ["--topology total", "--runs 2", "--format json", "--nemesis partition"]
OPTIONS = [
    "--nodes 25,", "--node-count 1", "--rate 1", "--rate 20", "--time-limit 0.1", "--latency 0",
    "--nemesis duplicate", "--nemesis partition", "--stress", "--concurrency 1", "--recovery 30",
    "--topology total", "--runs 2", "--format json"]

# Sends each value once to all nodes but the one that its argument names, or only to its neighbours.
CARELESS_NODE = """
import json, sys
values = set()
def send(dest, **body):
    print(json.dumps({"src": name, "dest": dest, "body": body}), flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body, name, reply = message["body"], message["dest"], {}
    if body["type"] == "init":
        peers = [node for node in body["node_ids"] if node not in (name, sys.argv[1])]
    elif body["type"] == "topology" and sys.argv[1] == "neighbors":
        peers = body["topology"][name]
    elif body["type"] == "read":
        reply["messages"] = list(values)
    elif "message" in body:
        values.add(body["message"])
        if body["type"] == "gossip":
            continue
        for peer in peers:
            send(peer, type="gossip", message=body["message"])
    send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **reply)
"""


def challenged(challenge, options, node):
    return run(
        LABORATORY, "test", "--challenge", challenge, "--seed", "1", *options,
        "--bin", NODE, "--", *node)


@pytest.mark.parametrize("seed", range(12))
def test_a_slow_and_a_silent_node_never_pass(seed):
    draw = random.Random(seed)
    node, challenges = (SLOW, ["3d", "3e"]) if seed % 2 else (SILENT, ["3b", "3c", "3d", "3e"])
    options = " ".join(draw.sample(OPTIONS, 3)).split()
    assert challenged(draw.choice(challenges), options, node).returncode in (1, 2)


@pytest.mark.alone
@pytest.mark.parametrize("seed", range(len(HARMLESS)))
def test_a_slow_node_fails_a_run_that_is_judged(seed):
    ended = challenged(["3d", "3e"][seed % 2], HARMLESS[seed].split(), SLOW)
    assert ended.returncode == 1 and "not passed" in ended.stdout, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("node, options, verdict", [
    (["--protocol", "hub"], [], "passed"), (SLOW, [], "not passed"), (SILENT, [], "not passed"),
    (["--protocol", "hub"], ["--time-limit", "2"], "not judged")])
def test_real_and_simulated_nodes_get_the_same_verdict(node, options, verdict):
    single = challenged("3e", [*options, "--format", "json"], node)
    stored = run(LABORATORY, "report", "store/latest")
    series = challenged("3e", [*options, "--runs", "1", "--format", "json"], node)
    simulated = run(LABORATORY, "run", "--challenge", "3e", *options, *node, "--format", "json")

    for ended in single, series, simulated:
        assert json.loads(ended.stdout)["challenge"]["verdict"] == verdict
    assert f"challenge 3e {verdict}" in stored.stdout
    status = ["passed", "not passed", "not judged"].index(verdict)
    assert single.returncode == series.returncode == simulated.returncode == status


@pytest.mark.alone
def test_a_run_with_faults_is_followed_by_a_run_without():
    ended = challenged("3d", ["--nemesis", "partition"], [])
    assert ended.returncode == 0 and "no faults    a second run" in ended.stdout, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("fault", ["partition majority at 10s", "pause n3 at 5s for 1s"])
def test_the_first_line_has_the_verdict_of_both_runs(fault):
    ended = challenged("3e", ["--fault", fault], [])
    assert ended.stdout.startswith("challenge 3e passed\nno faults "), ended.stdout


def careless(challenge, options, habit):
    """Tests a node that never retries, with one of the habits in `CARELESS_NODE`."""
    node = pathlib.Path("node.py").resolve()
    node.write_text(CARELESS_NODE)
    return run(
        LABORATORY, "test", "--challenge", challenge, "--seed", "1", *shlex.split(options),
        "--bin", sys.executable, "--", "-I", "-S", str(node), habit)


@pytest.mark.parametrize("options", [
    "", "--must-pass", "-w broadcast", "--runs 2", "--test-count 2", "--forgiving",
    "--fault 'kill n1 at 0s'", "--fault 'cut n1|* at 0s'", "--nemesis kill"])
def test_a_node_that_maelstrom_accepts_does_not_pass(options):
    ended = careless("3b", options, "n1")
    assert (ended.returncode, ended.stdout[:23]) == (1, "challenge 3b not passed"), ended.stdout


@pytest.mark.parametrize("topology, status", [("grid", 1), ("total", 0)])
def test_a_node_is_judged_on_the_topology_that_the_user_has_chosen(topology, status):
    assert careless("3b", f"--topology {topology}", "neighbors").returncode == status


@pytest.mark.alone
@pytest.mark.parametrize("options", ["", "--runs 1", "--test-count 2"])
def test_the_run_with_partitions_decides_the_first_line(options):
    ended = careless("3d", options, "none")
    assert ended.returncode == 1
    assert ended.stdout.startswith("challenge 3d not passed in the run with partitions")
    assert "\nVALID" not in ended.stdout and "without partitions" not in ended.stdout


@pytest.mark.parametrize("options", ["--time-limit 2", "--node-count 2 --test-count 2"])
def test_an_easier_run_has_no_status_of_success(options):
    ended = careless("3b", options, "none")
    assert ended.returncode == 2 and ended.stdout.startswith("challenge 3b not judged")


def test_maelstroms_options_get_maelstroms_verdict():
    node = pathlib.Path("node.py").resolve()
    node.write_text(CARELESS_NODE)
    ended = run(
        LABORATORY, "test", "-w", "broadcast", "--node-count", "5", "--time-limit", "20", "--rate",
        "10", "--seed", "1", "--bin", sys.executable, "--", str(node), "n1")
    assert ended.returncode == 0 and ended.stdout.startswith("VALID"), ended.stdout


@pytest.mark.parametrize("options", [["--format", "json"], ["--format", "ndjson", "--runs", "1"]])
@pytest.mark.parametrize("node, verdict", [
    ([], "passed"), (["--dissemination", "flood"], "not passed")])
def test_the_json_has_the_verdict_of_the_added_run(options, node, verdict):
    ended = challenged("3c", ["--seed", "54", *options], node)
    final = json.loads(ended.stdout)["must-pass"]
    assert (final["verdict"], final["exit-status"]) == (verdict, ended.returncode)
    assert json.loads(ended.stdout)["challenge"]["verdict"] == verdict
    assert [(added["name"], added["verdict"]) for added in final["added-runs"]] == [
        ("partitions", verdict)]


@pytest.mark.alone
def test_a_run_without_a_challenge_may_be_short():
    ended = run(
        LABORATORY, "test", "-w", "broadcast", "--node-count", "25", "--rate", "100",
        "--latency", "100", "--time-limit", "3", "--must-pass", "--seed", "3", "--bin", NODE)
    assert ended.returncode == 0, ended.stdout


@pytest.mark.parametrize("seed", range(50, 58))
def test_a_flood_never_passes_3c_and_says_why(seed):
    flood = ["flood", "--topology", "total", "--batch-interval", f"{seed % 4 * 3}s"]
    ended = challenged("3c", ["--seed", str(seed)], flood)
    assert ended.returncode == 1 and "nothing repairs losses" in ended.stdout, ended.stdout


def test_an_added_run_does_not_find_the_values_of_the_first(tmp_path):
    ended = challenged("3c", ["--seed", "54"], ["--data-dir", str(tmp_path / "values")])
    assert ended.returncode == 0 and "a second run" in ended.stdout, ended.stdout


# The late kill depends on timing: if a busy machine delays the last batch, its values die with
# the node, which is not durable.
@pytest.mark.parametrize("node", range(5))
@pytest.mark.parametrize("moment", ["0s", pytest.param("19950ms", marks=pytest.mark.alone)])
def test_our_node_catches_up_after_a_restart(node, moment):
    ended = challenged("3b", ["--fault", f"kill n{node} at {moment}"], [])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("challenge", ["3a", "3b", "3c", "3d", "3e"])
def test_our_node_passes(challenge):
    ended = challenged(challenge, [], [])
    assert ended.returncode == 0, ended.stdout
    assert ended.stdout.startswith(f"challenge {challenge} passed\n")
    assert ("untested" in ended.stdout) == (challenge in ("3b", "3e"))


@pytest.mark.alone
@pytest.mark.parametrize("challenge, preset", [
    ("3c", "blog-fault-tolerant"), ("3e", "blog-heap-batched")])
def test_the_nodes_of_the_article_pass(challenge, preset):
    ended = challenged(challenge, [], [preset])
    assert ended.returncode == 0, ended.stdout


def test_a_number_as_the_name_of_a_node_is_no_cluster():
    ended = challenged("3e", ["--nodes", "25"], SILENT)
    assert (ended.returncode, ended.stdout) == (254, "")
    assert "give '--node-count 25'" in ended.stderr


def test_another_fault_does_not_replace_the_partitions():
    ended = challenged("3c", ["--nemesis", "duplicate"], ["--dissemination", "flood"])
    assert ended.returncode == 1 and "a second run" in ended.stdout


@pytest.mark.alone
def test_the_cause_belongs_to_the_limit_that_was_missed():
    text = unwrapped(challenged("3e", [], ["flood", "--topology", "heap"]).stdout)
    assert "too costly for 3e" in text and "messages per value" in text
    text = unwrapped(challenged("3d", [], ["--preset", "frontier-3e"]).stdout)
    assert "2 hops of 100 ms, and waited" in text and "messages per value" not in text


def test_an_acknowledged_flood_survives_partitions_without_anti_entropy():
    ended = challenged("3c", [], ["--dissemination", "acked-flood", "--gossip-mode", "none"])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.parametrize("options", [[], ["--runs", "1"], ["--format", "json"]])
@pytest.mark.parametrize("node, status", [([], 0), (["--protocol", "flood"], 1)])
def test_a_pass_without_partitions_gives_the_command_that_tests_them(options, node, status):
    ended = challenged("3b", options, node)
    assert ended.returncode == 0
    text = ended.stdout + ended.stderr
    command = re.search(r"untested +partitions.*\n +gossip-lab test (.*)", text)

    again = run(LABORATORY, "test", "--seed", "1", *shlex.split(command[1]))
    assert again.returncode == status and "untested" not in again.stdout


@pytest.mark.parametrize("challenge", ["3a", "3b", "3c"])
@pytest.mark.parametrize("code", [11, 13])
def test_a_node_that_refuses_all_broadcasts_but_its_first_does_not_pass(challenge, code):
    refusal = f"""
    elif body["type"] == "broadcast" and values:
        send(message["src"], type="error", code={code}, in_reply_to=body["msg_id"])
        continue
    elif "message" in body:"""
    program = CARELESS_NODE.replace('\n    elif "message" in body:', refusal)
    ended = run(
        LABORATORY, "test", "--challenge", challenge, "--seed", "1", "--bin", sys.executable,
        "--", "-c", program, "none")
    assert ended.returncode == 1, ended.stdout
    assert re.search(r"answered .* broadcast requests.* with an error", unwrapped(ended.stdout))
