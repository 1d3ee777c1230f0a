"""Printed commands repeat runs that needed files, and no accepted quantity overflows."""

import json
import pathlib
import random
import re
import shlex

import pytest

from laboratory import refusal, run
from programs import ROOT

LINKS = "source,target,ms\na,b,3\nb,c,40\nc,d,5\nd,a,17\n"
LATENCIES = "ms,from,to\n45,fra,iad\n116,fra,nrt\n78,iad,nrt\n"


def fact(name, ended):
    assert ended.returncode in (0, 1), ended.stderr
    return re.search(rf"^{name} +(.*)$", ended.stdout, re.M)[1]


@pytest.mark.parametrize("path", ["-", "/dev/stdin", "table.csv"])
@pytest.mark.parametrize("options, text", [
    ("--topology {} --link-latency ms --round-trip", LINKS),
    ("--topology {} --topology-format edge-list --link-latency ms", LINKS),
    ("--latency-map {} --round-trip", LATENCIES)])
def test_a_run_on_a_file_or_a_pipe_is_repeated(options, text, path):
    pathlib.Path("table.csv").write_text(text)
    words = ["run", "--time-limit", "1", *options.format(path).split()]
    first = run(*words, input=text)
    pathlib.Path("run.json").write_text(run(*words, "--format", "json", input=text).stdout)
    stored = run("run", "--scenario", "run.json")
    for ended in (first, stored):
        again = run(*shlex.split(fact("repeat", ended))[1:], input="")
        assert fact("digest", again) == fact("digest", first)


def test_a_run_of_a_protocol_file_is_repeated():
    path = ROOT / "docs/examples/protocols/fanout.py"
    first = run("run", "--protocol", path, "--set", "fanout=2", "--time-limit", "0.2")
    assert fact("digest", run(*shlex.split(fact("repeat", first))[1:])) == fact("digest", first)


def test_the_header_of_a_latency_map_picks_the_columns():
    maps = [
        json.loads(run("run", "--latency-map", "-", "--format", "json", input=text).stdout)
        for text in (LATENCIES, "fra,iad,45\nfra,nrt,116\niad,nrt,78\n")]
    assert maps[0]["digest"] == maps[1]["digest"]


def test_a_second_table_in_a_graph_is_refused():
    text = "Routers: ( 3 )\n0 15 40 1\n1 52 71 2\n2 88 19 1\n\nLinks: ( 2 )\n0 0 1 4.5\n1 1 2 6.1\n"
    refusal("topology", "-", input=text, says=["6", "a second table"])


@pytest.mark.parametrize("seed", range(20))
def test_extreme_sizes_bandwidths_and_durations_give_a_report(seed):
    draw = random.Random(seed)
    choices = {
        "--value-size": ["2MB", "100MB"], "--bandwidth": ["1kbit", "10Gbit", "1000Gbit"],
        "--link-bandwidth": ["1kbit", "none"], "--network": ["ideal", "maelstrom"],
        "--gossip-mode": ["push", "push-pull"], "--latency": ["0", "100", "1000000"],
        "--dissemination": ["flood", "gossipsub", "plumtree", "direct"]}
    options = [word for name, values in choices.items() for word in (name, draw.choice(values))]
    for command in (["run"], ["explain", "3"]):
        ended = run(*command, "--node-count", "5", *options)
        assert ended.returncode in (0, 1) and ended.stdout, ended.stderr
