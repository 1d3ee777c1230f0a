"""A suggested command is the user's own command, changed only in what the hint is about."""

import json
import pathlib
import random
import re
import shlex

import pytest

from judge import run
from programs import LABORATORY, NODE

BUILD = "--build 'echo >>builds'"
# Options that a suggestion must keep. Each entry has spellings or values that exclude each other.
FURTHER_OPTIONS = [
    ["--topology line", "--topology=tree2", "--topology total"],
    ["--node-count 4", "--node-count=6", "-n n0 -n n1 -n n2", "--nodes n0,n1,n2"],
    ["--latency 20", "--latency=5 --latency-dist uniform"],
    ["--rate 20"], ["--time-limit 6", "--time-limit=11"], ["--recovery 12s"],
    ["--concurrency 2n"], ["--availability 0.5"], ["--forgiving"], ["--seq-kv correct"],
    ["--value-keys messages,news"], ["--nemesis duplicate --nemesis-interval 2"],
    ["--fault 'pause n1 at 1s for 1s'"], ["--store results"], ["--must-pass"], [BUILD]]
# Floods whose batches wait for longer than the test takes, and therefore always lose values.
LOSING_NODE = ["flood", "--topology", "total", "--batch-interval", "100s"]


def stored_settings(folder):
    """Returns all that a stored run depended on, apart from the spelling of its command."""
    with open(f"{folder}/log.ndjson") as log:
        header = json.loads(log.readline())
    del header["arguments"]
    return header.pop("scenario") | header


def different_names(ours, theirs):
    return {name for name in ours.keys() | theirs.keys() if ours.get(name) != theirs.get(name)}


class Run:
    """An ended command of `gossip-lab test`, and the settings of the run that it stored last."""

    def __init__(self, *words):
        builds = pathlib.Path("builds")
        builds.unlink(missing_ok=True)
        ended = run(LABORATORY, *words)
        self.status = ended.returncode
        self.text = ended.stdout + ended.stderr

        store = "results" if "results" in words else "store"
        self.settings = stored_settings(f"{store}/latest")
        self.settings |= {"has built": builds.exists(), "store": store}

    def differences(self, other):
        return different_names(self.settings, other.settings)


def random_test(seed, *options, node=()):
    draw = random.Random(seed)
    further = [draw.choice(choices) for choices in draw.sample(FURTHER_OPTIONS, 7)]
    return Run(
        "test", "--challenge", "3b", "--seed", str(seed), *options,
        *shlex.split(" ".join(further)), "--bin", NODE, "--", *node)


def suggestion(text, label):
    """Returns the arguments of the command that follows `label`."""
    found = re.search(rf"{label}\s+gossip-lab (.*?)( shows .*| finds .*)?$", text, re.MULTILINE)
    assert found, text
    return shlex.split(found[1])


@pytest.mark.parametrize("seed", range(12))
def test_the_hint_on_partitions_adds_only_a_partition(seed):
    first = random_test(seed, *[[], ["--runs", "1"]][seed % 2], node=["default-node"])
    words = suggestion(first.text, "To test them too:")
    second = Run(*words)

    assert first.differences(second) == {"fault"}
    old, new = (test.settings.get("fault") or [] for test in (first, second))
    [added] = [fault for fault in new if fault not in old]
    assert added.startswith("partition majority") and len(new) == len(old) + 1
    assert "untested" not in second.text


def test_the_stored_report_has_the_same_hint():
    first = Run("test", "--challenge", "3b", "--seed", "1", *shlex.split(BUILD), "--bin", NODE)
    report = run(LABORATORY, "report", "store/latest").stdout
    assert suggestion(report, "too:") == suggestion(first.text, "too:")


def test_nodes_that_a_fault_cannot_name_get_no_command():
    first = Run("test", "--challenge", "3b", "--seed", "1", "--nodes", "a,b,c,d,e", "--bin", NODE)
    assert "untested     partitions, which 3b does not require\n" in first.text


@pytest.mark.parametrize("seed", range(20, 28))
def test_the_repetition_of_a_run_in_a_series_is_that_run(seed):
    repetition = [["--runs", "1"], ["--runs=1"], ["--until-failure"]][seed % 3]
    first = random_test(seed, *repetition, node=LOSING_NODE)
    second = Run(*suggestion(first.text, "repeat"))

    # Two runs of `--until-failure` may both fail, and the latest run is then either of them.
    assert first.differences(second) <= {"seed"}
    assert second.status == 1 and second.text.count("INVALID") == 1


@pytest.mark.parametrize("seed", range(30, 34))
def test_the_repetition_of_a_minimal_run_is_that_run_with_the_users_program(seed):
    first = random_test(seed, node=LOSING_NODE)
    shrunk = run(LABORATORY, *suggestion(first.text, "shrink")).stdout
    second = Run(*suggestion(shrunk, "repeat"))

    folder = re.search(r"^log +(.*)", shrunk, re.MULTILINE)[1]
    # The command has the whole recovery period, and the minimal run is too small for a challenge.
    differences = different_names(stored_settings(folder), second.settings)
    assert differences <= {"recovery", "challenge", "has built", "store"}
    assert first.differences(second).isdisjoint({"command", "recovery", "has built", "store"})
    assert second.status == 1


@pytest.mark.parametrize("seed", range(40, 43))
def test_the_explanation_is_about_the_failed_run(seed):
    first = random_test(seed, node=LOSING_NODE)
    explained = run(LABORATORY, *suggestion(first.text, "explain")).stdout
    assert f"seed {seed}" in " ".join(explained.split())
    assert "did not" in explained
