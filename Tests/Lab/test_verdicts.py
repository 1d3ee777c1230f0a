"""Every command gives the same run the same verdict, and takes any commands."""

import json
import pathlib
import random
import re
import subprocess

import pytest

from laboratory import output, refusal, run
from programs import DASHBOARD, PATIENCE

DESIGNS = {
    "right": "--protocol hub --batch-interval 100ms",
    "slow": "--protocol acked-flood --topology line --batch-interval 200ms",
    "silent": "--protocol none"}
# The verdicts on those designs.
PASSED, FAILED, OPEN = "passed", "not passed", "not judged"
CASES = [
    ("3b", [], (PASSED, PASSED, FAILED)),
    ("3c", [], (PASSED, PASSED, FAILED)),
    ("3d", [], (PASSED, FAILED, FAILED)),
    ("3e", [], (PASSED, FAILED, FAILED)),
    ("3c", ["--nemesis", "duplicate"], (OPEN, OPEN, FAILED)),
    ("3e", ["--time-limit", "0.5"], (OPEN, OPEN, FAILED)),
    ("3d", ["--latency", "1"], (OPEN, OPEN, FAILED)),
    ("3d", ["--do", "rate 0@0.1"], (OPEN, OPEN, FAILED)),
    ("3e", ["--do", "pause n3@1 resume n3@2"], (OPEN, OPEN, FAILED)),
    ("3b", ["--do", "end@0.001"], (OPEN, OPEN, OPEN)),
    ("3d", ["--do", "link n0 n24@1"], (OPEN, OPEN, FAILED))]
# The verdicts of `run` that differ, by the index of the case. Only `run` adds the runs that a
# challenge requires: that with partitions, and that without faults.
WITH_ADDED_RUNS = {4: (PASSED, PASSED, FAILED), 8: (PASSED, FAILED, FAILED)}


def verdict_after(label, text):
    words = " ".join(text.lower().split())
    return re.search(label + r".*?(not passed|not judged|passed)", words)[1]


def verdict_of_sweep(challenge, text):
    answer = re.search(rf"^challenge {challenge} (.*)", text, re.MULTILINE)[1]
    if "msgs/op" in answer:
        return PASSED
    return OPEN if answer.startswith(OPEN) else FAILED


def verdicts(challenge, design, options):
    """Returns the verdict of each command on one run."""
    common = ["--challenge", challenge, *options]
    words = [*common, *design.split()]
    label = f"challenge {challenge}"
    found = {}
    for name, more in ("run", []), ("series", ["--runs", "1"]):
        found[name] = verdict_after(label, run("run", *words, *more).stdout)
        report = json.loads(run("run", *words, *more, "--format", "json").stdout)
        found[f"{name} as JSON"] = report["challenge"]["verdict"]

    for name in "sweep", "resumed sweep":
        text = run("sweep", *words, "--runs", "1", "--output", "runs.ndjson").stdout
        found[name] = verdict_of_sweep(challenge, text)
    if label in (text := output("report", "runs.ndjson")):
        found["report"] = verdict_of_sweep(challenge, text)

    if "--do" not in options:
        race = ["race", design, "star", *common, "--runs", "1"]
        found["race"] = verdict_after(label, run(*race).stdout)
        report = json.loads(run(*race, "--format", "json").stdout)
        found["race as JSON"] = report["challenge"]["a"]["verdict"]

    if "end@0.001" not in options:
        screen = subprocess.run(
            [DASHBOARD, *words, "--print", "120x40", "--at", "40"],
            capture_output=True, text=True, timeout=PATIENCE, check=True).stdout
        found["dashboard"] = verdict_after(challenge, screen.splitlines()[1])
    return found


@pytest.mark.parametrize("design", DESIGNS)
@pytest.mark.parametrize("seed", range(len(CASES)))
def test_all_commands_agree(seed, design):
    challenge, options, expected = CASES[seed]
    found = verdicts(challenge, DESIGNS[design], [*options, "--seed", str(seed)])
    index = list(DESIGNS).index(design)
    answers = {found.pop(name) for name in list(found) if name.startswith(("run", "series"))}
    assert set(found.values()) == {expected[index]}, found
    assert answers == {WITH_ADDED_RUNS.get(seed, expected)[index]}


def test_seeds_without_a_partition_do_not_count_against_the_others():
    text = output("run", "acked-flood", "--challenge", "3c", "--runs", "20", "--format", "json")
    result = json.loads(text)["challenge"]
    assert result["verdict"] == PASSED and result["passed-count"] < 20


def test_a_race_says_that_3d_was_passed_without_partitions():
    text = output("race", "star", "line", "heap", "--runs", "2")
    assert "star: in 2 of 2 runs, passed without partitions" in text


PROTOCOLS = [
    "flood", "acked-flood", "hub", "swim", "plumtree", "gossipsub", "rumor", "push-sum", "direct"]
COMMANDS = [
    "loss 0.2", "latency 5", "rate 3", "kill n0", "pause n1", "cut n2|*", "cut *>n3", "heal",
    "partition majority", "broadcast n4", "line", "nemesis kill",
    *(f"protocol {name}" for name in PROTOCOLS)]


@pytest.mark.parametrize("seed", range(3 * len(PROTOCOLS)))
def test_commands_work_in_series_sweeps_and_races(seed):
    draw = random.Random(seed)
    commands = [COMMANDS[seed // len(PROTOCOLS)], *draw.sample(COMMANDS, 3)]
    script = " ".join(f"{command}@{0.5 * step + 0.5}" for step, command in enumerate(commands))
    words = [
        "--protocol", PROTOCOLS[seed % len(PROTOCOLS)], "--node-count", "6", "--time-limit", "3",
        "--rate", "2", "--do", script]
    digest = json.loads(run("run", *words, "--format", "json").stdout)["digest"]

    series = json.loads(run("run", *words, "--runs", "2", "--format", "json").stdout)
    assert series["digests"][0] == digest

    run("sweep", *words, "--runs", "2", "--output", "runs.ndjson")
    assert "2, all as in the file" in output("replay", "runs.ndjson")

    race = run("race", "runs.ndjson", "--node-count 6 --time-limit 3 --rate 2", "--runs", "2",
               "--format", "json")
    assert json.loads(race.stdout)["digests"]["a"] == series["digests"]


@pytest.mark.parametrize("words", [
    ["line", "--challenge", "3d"], ["--challenge", "3b", "--do", "heap@1"],
    ["memberlist-wan", "--protocol", "flood", "--node-count", "5", "--time-limit", "3",
     "--do", "protocol swim@1"],
    ["tree7", "--batch-interval", "50ms", "--time-limit", "2",
     "--do", "batch-clock synchronous@1"]])
def test_a_report_can_be_replayed(words):
    report = run("run", *words, "--format", "json").stdout
    assert "as in the file" in output("replay", "-", input=report)


def test_replay_names_the_command_that_repeats_a_series():
    series = output("run", "--runs", "2", "--format", "json")
    pathlib.Path("series.json").write_text(series)
    words = ["run", "--scenario", "series.json", "--runs", "2", "--format", "json"]
    refusal("replay", "series.json", says=[" ".join(words)])
    assert output(*words) == series


def test_many_single_retries_are_announced():
    words = [
        "run", "acked-flood", "--node-count", "2", "--time-limit", "50", "--rate", "100",
        "--fault", "pause n1 at 1s"]
    assert "--batch-interval" in run(*words).stderr
    assert run(*words, "--batch-interval", "100ms").stderr == ""
