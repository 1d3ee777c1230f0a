"""A run that would fill the memory, or would hardly end, is refused before it starts."""

import json
import pathlib
import re
import resource
import shlex
import subprocess

import pytest

from laboratory import output, refusal, run
from programs import DASHBOARD, NODE, PATIENCE

FLOOD_OF_BATCHES = ["--batch-interval", "1us", "--send-empty-batches"]


def limit_memory():
    resource.setrlimit(resource.RLIMIT_DATA, (2_000_000_000, 2_000_000_000))


def assert_refused(line, option):
    refusal(*shlex.split(line), says=["the limit is", option], preexec_fn=limit_memory)


@pytest.mark.parametrize("line, option", [
    ("run --node-count 1 --rest 1us", "--rest 1us"),
    ("run --rest 1us --latency 0 --network ideal", "--rest 1us"),
    ("run --node-count 2 --rest 1us --fault 'kill n1 at 0s'", "--rest 1us"),
    ("run --node-count 1 --rest 0 --time-limit 100000", "--time-limit"),
    ("run --node-count 1 --rate 1000000", "--rate"),
    ("run --value-interval 1ms --time-limit 100000", "--value-interval 1ms"),
    ("run --time-limit 1000000", "--time-limit"),
    ("run --batch-interval 1us --send-empty-batches", "--batch-interval 1us"),
    ("run --batch-interval 1us", "--batch-interval 1us"),
    ("run --batch-interval 1ms --send-empty-batches --latency 1000s --recovery 1000s", "--batch"),
    ("run --batch-interval 1ms --send-empty-batches --bandwidth 1kbit --time-limit 500", "--batch"),
    ("run --gossip-mode push --gossip-interval 1ms --recovery 1000000s", "--recovery"),
    ("run --gossip-mode push --gossip-interval 100ms --time-limit 50000", "--gossip-interval"),
    ("run memberlist-lan --batch-interval 1us", "--batch-interval 1us"),
    ("run memberlist-lan --rate 0 --probe-interval 1ms --time-limit 999999", "--probe-interval"),
    ("run gossipsub --rate 0 --heartbeat-interval 1ms --time-limit 999999", "--heartbeat-interval"),
    ("run push-sum --rate 0 --round-interval 1ms --time-limit 999999", "--round-interval"),
    ("run acked-flood --retry-interval 1ms --latency 10s", "--retry-interval 1ms"),
    ("run acked-flood --retry-interval 1ms --fault 'kill n3 at 1s' --time-limit 900", "--retry"),
    ("run --rate 0 --nemesis kill --nemesis-interval 1ms --time-limit 100000", "--nemesis"),
    ("run --node-count 1 --do 'rest 1us@1s end@60s'", "--rest 1us"),
    ("run --do 'batch-interval 1us@1s end@60s'", "--batch-interval 1us"),
    ("run --rate 1000 --do end@900000s", "the time of the end"),
    ("sweep --batch-interval 100ms,1us --send-empty-batches", "--batch-interval 1us"),
    ("race grid 'grid --batch-interval 1us'", "--batch-interval 1us"),
    ("trace --node-count 1 --rest 1us", "--rest 1us"),
])
def test_an_impossible_run_is_refused(line, option):
    assert_refused(line, option)


@pytest.mark.parametrize("line", [
    "run --rest 1us --node-count 4",
    "run --batch-interval 500us --node-count 4 --time-limit 1 --recovery 1s",
    "run hub --batch-interval 1us --time-limit 1",
    "run --node-count 4 --rate 100 --time-limit 1000000 --do end@1s",
    "run --node-count 2 --do 'batch-interval 1us@1s batch-interval 1s@1.001s end@1000s'",
    "sweep --node-count 1000000 --runs 1 --list-jobs",
    "sweep --node-count 1000000 --batch-interval 50ms --send-empty-batches --runs 1 --list-jobs",
    "sweep epidemic --gossip-peers all --node-count 1000000 --runs 1 --list-jobs",
    "sweep --nodes 400 --gossip-mode push --gossip-interval 100ms --time-limit 900 --list-jobs",
    "sweep total --node-count 1000 --runs 1 --list-jobs",
])
def test_a_short_interval_or_a_large_cluster_alone_is_accepted(line):
    ended = run(*shlex.split(line))
    assert ended.returncode == 0 and ended.stdout, ended.stderr


@pytest.mark.parametrize("writer", [
    "run --format ndjson", "run --format json --do 'kill n1@0.5s'", "trace"])
@pytest.mark.parametrize("opener", ["run --scenario", "replay"])
def test_a_stored_run_is_not_simulated_beyond_the_limits(writer, opener):
    text = run(*shlex.split(f"{writer} --batch-interval 77ms --time-limit 1")).stdout
    edited = re.sub(r'("send-empty-batches": ?)false', r"\1true", text).replace("77ms", "1us")
    pathlib.Path("stored").write_text(edited)
    assert_refused(f"{opener} stored", "--batch-interval 1us")


def test_a_stored_result_beyond_the_limits_is_still_reported():
    line = json.loads(output("run", "--time-limit", "1", "--format", "ndjson"))
    line["scenario"]["time-limit"] = 1_000_000
    pathlib.Path("runs.ndjson").write_text(json.dumps(line, separators=(",", ":")) + "\n")
    assert ",1000000," in output("report", "runs.ndjson", "--format", "csv")


@pytest.mark.parametrize("command", [
    [NODE, "flood", *FLOOD_OF_BATCHES],
    [DASHBOARD, *FLOOD_OF_BATCHES, "--print", "80x24"],
    [DASHBOARD, "--node-count", "1", "--rest", "1us", "--print", "80x24"]])
def test_the_other_programs_refuse_too(command):
    ended = subprocess.run(
        command, input="", capture_output=True, text=True, timeout=PATIENCE,
        preexec_fn=limit_memory)
    assert ended.returncode != 0 and "the limit is" in ended.stderr
