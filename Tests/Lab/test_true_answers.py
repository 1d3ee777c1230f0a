"""An answer is true or it is refused: goals, options that conflict, and the model's limits."""

import csv
import io
import json
import re
import shlex

import pytest
from laboratory import output, refusal, run

SHORT = ["--node-count", "9", "--time-limit", "2"]
LARGE_VALUES = ["ethereum", "--node-count", "25", "--value-size", "1MB", "--runs", "1"]


def test_a_goal_that_a_third_of_the_runs_miss_is_not_met():
    sweep = ["sweep", "--preset", "memberlist-lan", "--runs", "100", "--goal", "max <= 5s"]
    text = output(*sweep, "--format", "text")
    assert re.search(r" 63/100 +no$", text, re.MULTILINE), text
    assert "met in 63 of 100 runs" in text and not re.search("^cheapest", text, re.MULTILINE)


def test_each_set_of_conditions_has_its_own_winner():
    text = output(
        "sweep", "grid,heap", "--latency", "10,100", *SHORT, "--runs", "2", "--format", "text")
    assert re.search(r"^fastest .*latency 10:.*\n +\w+, latency 100:", text, re.MULTILINE), text


@pytest.mark.parametrize("goal", [[], ["--goal", "delivery-mean <= 5s"]])
def test_a_sweep_names_no_winner_where_the_model_is_wrong(goal):
    text = output("sweep", *LARGE_VALUES, "--d", "4,8", *goal, "--format", "text")
    assert "too optimistic" in " ".join(text.split())
    assert not re.search(r"^(\*|fastest|cheapest)| yes$", text, re.MULTILINE), text
    assert re.search("^not judged", text, re.MULTILINE)


def test_a_race_names_no_winner_where_the_model_is_wrong():
    race = ["race", "--d 4", "--d 12", "--preset", *LARGE_VALUES]
    assert "wins" not in output(*race)
    report = json.loads(output(*race, "--format", "json"))
    assert report["winner"] is None and "too optimistic" in report["caution"]


def test_every_format_has_the_caution():
    sweep = ["sweep", "ethereum", "--node-count", "25", "--value-size", "2kB,1MB", "--runs", "1"]
    small, large = csv.DictReader(io.StringIO(output(*sweep, "--format", "csv")))
    assert small["caution"] == "" and "too optimistic" in large["caution"]
    small, large = map(json.loads, output(*sweep, "--format", "ndjson").splitlines())
    assert "caution" not in small and "too optimistic" in large["caution"]


def test_a_sweep_has_each_column_once_and_no_preset_that_was_not_given():
    text = output(
        "sweep", "--topology", "grid,heap", "--node-count", "9,25", "--until-converged",
        "--x-axis", "node-count", "--y-axis", "max", "--runs", "2", "--format", "text")
    assert text.count("max,") == 1 and "preset" not in text


def test_a_latency_below_a_millisecond_is_applied_and_stored():
    line = ["run", "--latency", "200us", "--rate", "2", "--network", "ideal", "--format", "json"]
    text = output(*line)
    report = json.loads(text)
    assert report["scenario"]["latency"] == 0.2
    # The farthest nodes of the grid are eight hops apart.
    assert report["propagation"]["latencies"]["1"] == 1.6
    with open("report.json", "w") as file:
        file.write(text)
    assert output("run", "report.json", "--format", "json") == text


@pytest.mark.parametrize("line, part", [
    ("race 'grid --protocol plumtree --dissemination hub' heap", "two options choose"),
    ("race grid heap --nodes 9 --node-count 4", "the same setting"),
    ("sweep --protocol plumtree --dissemination hub", "two options choose"),
    ("sweep --topology grid,heap --protocol hub", "the topology has no effect"),
    ("race grid heap --protocol hub", "the topology has no effect"),
    ("race 'grid --rest 1s' 'heap --rest 1s' --rate 0", "'--rest' has no effect"),
    ("sweep --rate 5,100 --until-converged", "'--rate' has no effect"),
    ("sweep --protocol flood,memberlist --gossip-mode push --gossip-interval 1s", "two meanings"),
])
def test_options_that_conflict_are_refused(line, part):
    refusal(*shlex.split(line), "--runs", "2", says=[part])


@pytest.mark.parametrize("line, default", [
    ("--until-converged", "--rate 100"), ("", "--no-probes"), ("", "--gossip-peers all"),
    ("--latency 0", "--latency-dist constant"), ("", "--batch-clock periodic"),
])
def test_naming_a_default_changes_nothing(line, default):
    words = ["run", *line.split(), *SHORT]
    assert output(*words, *default.split()) == output(*words)


def test_the_command_for_a_combination_leaves_out_the_options_of_others():
    text = run(
        "sweep", "heap", "--protocol", "flood,hub", "--batch-interval", "100ms", *SHORT,
        "--runs", "2", "--goal", "max <= 5s", "--format", "text").stdout
    command = re.search(r"^repeat +gossip-lab (.*)", text, re.MULTILINE)[1]
    assert "hub" in command and "msgs/op" in output(*shlex.split(command))


@pytest.mark.parametrize("text, options, part", [
    ("source,target,one_way_ms\na,b,30\n", "--round-trip --topology", "one-way"),
    ("from,to,one_way_ms\na,b,30\n", "--round-trip --latency-map", "one-way"),
    ("from,to,latency_us\na,b,400\nb,c,1400\na,c,1400\n", "--latency-map", "too coarse"),
])
def test_latencies_that_would_be_distorted_are_refused(text, options, part):
    with open("latencies.csv", "w") as file:
        file.write(text)
    refusal("run", *options.split(), "latencies.csv", says=[part])
