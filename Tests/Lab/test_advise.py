"""`gossip-lab advise`: the runs behind an answer, and ties between settings."""

import re

import pytest
from laboratory import output, run

CLUSTER = (
    "--node-count 20 --latency 1 --rate 2 --time-limit 20 --runs 10 --batch-interval 200ms "
    "--dissemination infect-and-die --dissemination-fanout 5 --gossip-mode push-pull "
    "--gossip-interval 2s").split()


def test_an_answer_counts_the_runs_that_meet_the_goal():
    missed = run("advise", *CLUSTER, "--goal", "max <= 700ms")
    assert missed.returncode == 1 and "NONE" in missed.stdout
    assert re.search(r"meets the goal in \d+ of \d+ runs", missed.stdout)
    assert "in 10 of 10 runs" in output("advise", *CLUSTER, "--goal", "max <= 1500ms")


def test_an_answer_holds_with_other_seeds():
    cluster = ["--node-count", "20", "--time-limit", "10", "--goal", "max <= 2s"]
    text = output("advise", *cluster)
    assert not text.startswith("Keep") and "not enough" in " ".join(text.split())
    repeat = re.search(r"^repeat +gossip-lab run (.*) --seed 42$", text, re.MULTILINE)[1]
    sweep = output("sweep", *repeat.split(), "--seed", "1000", *cluster[-2:], "--format", "text")
    assert int(re.search(r" (\d+)/100 ", sweep)[1]) >= 90


@pytest.mark.parametrize("default", [
    "--protocol memberlist", "--dissemination memberlist", "--preset memberlist-lan", "memberlist"])
def test_naming_the_default_protocol_changes_nothing(default):
    question = ["--node-count", "6", "--rate", "10", "--goal", "p99 <= 2s", "--runs", "2"]
    assert output("advise", *default.split(), *question) == output("advise", *question)


def test_a_tie_goes_to_the_default():
    text = output(
        "advise", "--node-count", "12", "--latency", "1", "--goal", "detect <= 5s", "--runs", "6",
        "--probe-interval", "200ms,500ms")
    assert "probe_interval 500ms, suspicion_mult 4" in text


def test_the_order_of_the_given_periods_does_not_change_the_answer():
    question = ["advise", "--protocol", "flood", "--topology", "total", "--node-count", "5",
                "--goal", "p99 <= 2s", "--batch-interval"]
    text = output(*question, "200ms,100ms,50ms")
    assert "ANSWER       batch-interval 200ms" in text
    assert text == output(*question, "50ms,100ms,200ms")
