"""A challenge is passed only if all its conditions were checked."""

import json
import random
import re
import shlex

import pytest

from judge import run, unwrapped
from programs import LABORATORY, NODE

SILENT = ["--dissemination", "none"]
SLOW = ["--topology", "star", "--batch-interval", "3s", "--gossip-mode", "push"]
# Options that leave the run that of the challenge, and options that do not.
HARMLESS = ["--topology total", "--runs 2", "--format json", "--nemesis partition"]
OPTIONS = [
    "--nodes 25", "--node-count 1", "--rate 1", "--rate 20", "--time-limit 0.1", "--latency 0",
    "--nemesis duplicate", "--nemesis partition", "--stress", "--concurrency 1", "--recovery 30",
    "--topology total", "--runs 2", "--format json"]


def must_pass(challenge, options, node):
    return run(
        LABORATORY, "test", "--challenge", challenge, "--must-pass", "--seed", "1", *options,
        "--bin", NODE, "--", *node)


@pytest.mark.parametrize("seed", range(12))
def test_a_slow_and_a_silent_node_never_pass(seed):
    draw = random.Random(seed)
    node, challenges = (SLOW, ["3d", "3e"]) if seed % 2 else (SILENT, ["3b", "3c", "3d", "3e"])
    options = " ".join(draw.sample(OPTIONS, 3)).split()
    assert must_pass(draw.choice(challenges), options, node).returncode in (1, 2)


@pytest.mark.alone
@pytest.mark.parametrize("seed", range(len(HARMLESS)))
def test_a_slow_node_fails_a_run_that_is_judged(seed):
    ended = must_pass(["3d", "3e"][seed % 2], HARMLESS[seed].split(), SLOW)
    assert ended.returncode == 1 and "not passed" in ended.stdout, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("node, options, verdict", [
    (["--protocol", "hub"], [], "passed"), (SLOW, [], "not passed"), (SILENT, [], "not passed"),
    (["--protocol", "hub"], ["--time-limit", "2"], "not judged")])
def test_real_and_simulated_nodes_get_the_same_verdict(node, options, verdict):
    single = must_pass("3e", [*options, "--format", "json"], node)
    stored = run(LABORATORY, "report", "store/latest")
    series = must_pass("3e", [*options, "--runs", "1", "--format", "json"], node)
    simulated = run(LABORATORY, "run", "--challenge", "3e", *options, *node, "--format", "json")

    for ended in single, series, simulated:
        assert json.loads(ended.stdout)["challenge"]["verdict"] == verdict
    assert f"challenge 3e {verdict}" in stored.stdout
    assert single.returncode == series.returncode == ["passed", "not passed", "not judged"].index(
        verdict)


@pytest.mark.alone
def test_a_run_with_faults_is_followed_by_a_run_without():
    ended = must_pass("3d", ["--nemesis", "partition"], [])
    assert ended.returncode == 0 and "no faults    a second run" in ended.stdout, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("fault, verdict", [
    ("partition majority at 10s", "passed, and the nodes survived the partition"),
    ("pause n3 at 5s for 1s", "passed")])
def test_the_last_line_has_the_verdict_of_both_runs(fault, verdict):
    ended = must_pass("3e", ["--fault", fault], [])
    assert ended.stdout.splitlines()[-1] == f"challenge 3e {verdict}", ended.stdout


@pytest.mark.parametrize("options, advice", [
    ([], "--must-pass makes a second run"), (["--must-pass"], "--must-pass tests them only")])
def test_a_report_knows_whether_must_pass_is_given(options, advice):
    ended = run(
        LABORATORY, "test", "--challenge", "3d", "--time-limit", "1", "--seed", "1", *options,
        "--bin", NODE)
    assert f"also requires: {advice}" in unwrapped(ended.stdout)


@pytest.mark.parametrize("options", [["--format", "json"], ["--format", "ndjson", "--runs", "1"]])
@pytest.mark.parametrize("node, verdict", [
    ([], "passed"), (["--dissemination", "flood"], "not passed")])
def test_the_json_has_the_verdict_of_the_added_run(options, node, verdict):
    ended = must_pass("3c", ["--seed", "54", *options], node)
    final = json.loads(ended.stdout)["must-pass"]
    assert (final["verdict"], final["exit-status"]) == (verdict, ended.returncode)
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
    flood = ["--topology", "total", "--batch-interval", f"{seed % 4 * 3}s"]
    ended = must_pass("3c", ["--seed", str(seed)], flood)
    assert ended.returncode == 1 and "nothing repairs losses" in ended.stdout, ended.stdout


def test_an_added_run_does_not_find_the_values_of_the_first(tmp_path):
    ended = must_pass("3c", ["--seed", "54"], ["--data-dir", str(tmp_path / "values")])
    assert ended.returncode == 0 and "a second run" in ended.stdout, ended.stdout


# The late kill depends on timing: if a busy machine delays the last batch, its values die with
# the node, which is not durable.
@pytest.mark.parametrize("node", range(5))
@pytest.mark.parametrize("moment", ["0s", pytest.param("19950ms", marks=pytest.mark.alone)])
def test_our_node_catches_up_after_a_restart(node, moment):
    ended = must_pass("3b", ["--fault", f"kill n{node} at {moment}"], [])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("challenge", ["3a", "3b", "3c", "3d", "3e"])
def test_our_node_passes(challenge):
    ended = must_pass(challenge, [], [])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.alone
@pytest.mark.parametrize("challenge, preset", [
    ("3c", "blog-fault-tolerant"), ("3e", "blog-heap-batched")])
def test_the_nodes_of_the_article_pass(challenge, preset):
    ended = must_pass(challenge, [], [preset])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.alone
def test_a_simulation_of_3d_names_the_command_for_the_whole_verdict():
    commands = set()
    for options in [], ["--nemesis", "partition"], ["--runs", "2"]:
        simulated = run(LABORATORY, "run", "blog-heap", "--challenge", "3d", *options)
        commands.add(re.search("whole test +gossip-lab test (.*)", simulated.stdout)[1])
    [command] = commands
    ended = run(LABORATORY, "test", "--seed", "1", *command.split())
    assert ended.returncode == 0 and "a second run" in ended.stdout, ended.stdout


def test_a_number_as_the_name_of_a_node_is_no_cluster():
    ended = must_pass("3e", ["--nodes", "25"], SILENT)
    assert ended.returncode == 2
    assert "not judged: it needs --node-count 25" in ended.stdout


def test_another_fault_does_not_replace_the_partitions():
    ended = must_pass("3c", ["--nemesis", "duplicate"], ["--dissemination", "flood"])
    assert ended.returncode == 1 and "a second run" in ended.stdout


@pytest.mark.alone
def test_the_cause_belongs_to_the_limit_that_was_missed():
    text = unwrapped(must_pass("3e", [], ["--topology", "heap"]).stdout)
    assert "too costly for 3e" in text and "messages per value" in text
    text = unwrapped(must_pass("3d", [], ["--preset", "frontier-3e"]).stdout)
    assert "2 hops of 100 ms, and waited" in text and "messages per value" not in text


def test_an_acknowledged_flood_survives_partitions_without_anti_entropy():
    ended = must_pass("3c", [], ["--dissemination", "acked-flood", "--gossip-mode", "none"])
    assert ended.returncode == 0, ended.stdout


@pytest.mark.parametrize("options", [[], ["--runs", "1"], ["--format", "json"]])
@pytest.mark.parametrize("node, status", [([], 0), (["--protocol", "flood"], 1)])
def test_a_pass_without_partitions_gives_the_command_that_tests_them(options, node, status):
    ended = must_pass("3b", options, node)
    assert ended.returncode == 0
    text = ended.stdout + ended.stderr
    command = re.search(r"untested +partitions.*\n +gossip-lab test (.*)", text)

    again = run(LABORATORY, "test", "--seed", "1", *shlex.split(command[1]))
    assert again.returncode == status and "untested" not in again.stdout
