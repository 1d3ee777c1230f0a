"""Loads that could stop the clock, make a race unfair, or never start."""

import pathlib
import re
import shlex

import pytest

from laboratory import output, refusal, run

SMALL_RACE = ["--node-count", "6", "--time-limit", "3", "--runs", "2"]
LESSON = """# Load

## Steady

```gossip
scenario: --node-count 4
do: broadcast n0@0.1 value-interval 100ms@0.2
until: 1
```

Values keep coming.
"""


def lab(line):
    return run(*shlex.split(line))


@pytest.mark.parametrize("options", [
    "--node-count 1 --time-limit 2",
    "--node-count 5 --time-limit 60 --nemesis kill --nemesis-interval 2",
    "--node-count 5 --time-limit 1 --latency 0 --network ideal",
    "--node-count 3 --time-limit 9 --fault 'kill n0,n1,n2 at 1s for 5s'",
    "--node-count 1 --time-limit 3 --fault 'pause n0 at 1s for 1s' --batch-interval 50ms",
])
def test_a_run_without_a_rest_ends(options):
    ended = lab(f"run --rest 0 {options}")
    assert ended.returncode in (0, 1)
    assert "digest" in ended.stdout


@pytest.mark.parametrize(("options", "digest"), [
    ("--node-count 3 --time-limit 1", "aabca83d54f58f8f"),
    ("--node-count 3 --latency 0 --time-limit 0.1", "a73dce7cff640b66"),
    ("--node-count 4 --latency 0 --network ideal --loss 0.01 --time-limit 4", "f821d0257371bed9"),
])
def test_a_run_whose_clock_moved_keeps_the_digest_of_0_14(options, digest):
    assert digest in lab(f"run --rest 0 {options}").stdout


@pytest.mark.parametrize(("words", "kinds"), [
    (["grid --nemesis kill --nemesis pause", "heap"], "kill,pause +none"),
    (["grid --nemesis kill", "heap", "--nemesis", "partition", "--nemesis", "pause"],
     "kill +partition,pause"),
    (["grid --nemesis=kill", "heap", "--nemesis", "pause"], "kill +pause"),
])
def test_the_nemeses_of_a_contender_add_up_and_replace_the_common_ones(words, kinds):
    assert re.search(f"(?m)^nemesis +{kinds}$", output("race", *words, *SMALL_RACE))


@pytest.mark.parametrize(("first", "second"), [
    ("--rest 10ms", "--rest 2s"), ("--rest 1s", "--loss 0.1"), ("--until-converged", "--loss 0.1")])
def test_a_race_with_unequal_schedules_is_refused(first, second):
    refusal(
        "race", f"grid {first}", f"grid {second}", *SMALL_RACE,
        says=["the same operations", f"such as '{first}'"])


@pytest.mark.parametrize(("words", "warning"), [
    ("'grid --value-size 1kB' grid", "their loads are unequal"),
    ("grid heap --rest 1s", "a faster contender gets more values"),
])
def test_a_race_warns_of_a_doubtful_load(words, warning):
    ended = run("race", *shlex.split(words), *SMALL_RACE)
    assert ended.returncode == 0
    assert warning in ended.stderr


@pytest.mark.parametrize("line", [
    "run --rate 0 --do 'value-interval 20ms@1s end@3s'",
    "run --rate 0 --do 'rest 20ms@1s value-interval 1s@2s rate 1@2s end@3s'",
    "trace --do 'rate 0@1s rest 20ms@2s end@3s'",
    "run --time-limit 1 --do 'rate 20@2s'",
    "run --until-converged --time-limit 3 --do 'rate 20@0.1s'",
    "sweep grid,heap --runs 1 --rate 0 --do 'rest 20ms@1s end@3s'",
    "race grid heap --runs 2 --rate 0 --do 'rest 20ms@1s end@3s'",
])
def test_a_command_for_clients_that_are_off_gets_a_notice(line):
    assert "has no effect: the clients are off" in lab(f"{line} --node-count 4").stderr


def test_a_pace_gets_a_notice_unless_a_command_starts_the_clients():
    options = ["run", "--node-count", "4", "--rate", "0"]
    assert "no clients" in run(*options, "--rest", "1s", "--do", "end@3s").stderr
    output(*options, "--rest", "1s", "--do", "rate 1@1s end@3s")
    output(*options, "--do", "rest 1s@1s rate 1@2s end@3s")


def test_a_load_in_a_lesson_without_clients_gets_a_remark():
    pathlib.Path("mine.md").write_text(LESSON)
    assert "mine.md:3: remark: 'value-interval 100ms@0.2s' has no" in output("lesson", "mine.md")
    pathlib.Path("mine.md").write_text(LESSON.replace("--node-count 4", "--node-count 4 --rate 1"))
    assert "remark" not in output("lesson", "mine.md")
