"""The trace of another version is explained as that version did, whether or not it runs alike."""

import json
import pathlib
import re

import pytest

from laboratory import output, run
from programs import ROOT

HUB_TRACE = pathlib.Path(__file__).with_name("trace-0.14.0.ndjson")
NARROW = ["--node-count", "6", "--rate", "10", "--time-limit", "2", "--bandwidth", "20kbit"]


def write_as_earlier_version(trace, **settings):
    """Writes a trace as that of 0.14.0. With other `settings`, a new run has other events."""
    head, events = trace.split("\n", 1)
    members = json.loads(head) | {"version": "0.14.0"}
    members["scenario"] |= settings
    pathlib.Path("old").write_text(json.dumps(members, separators=(",", ":")) + "\n" + events)


def without_scenario(explanation):
    return re.split("(?m)^scenario ", explanation)[0]


def test_the_queues_of_a_hub_are_those_of_version_0_14_0():
    text = output("explain", "3", "--trace", HUB_TRACE)
    assert "65 % of it in the senders' queues" in " ".join(text.split())
    assert re.search(r"370\.6\s+100\.8\s+101\.1", text)


@pytest.mark.parametrize("protocol", [
    "hub", "plumtree", "acked-flood", "gossipsub", "memberlist",
    "none --gossip-mode push-pull-digest", "direct --gossip-mode vectors --gossip-interval 200ms"])
@pytest.mark.parametrize("value", ["3", "--slowest"])
def test_the_parts_of_each_hop_follow_from_the_events_alone(protocol, value):
    options = [*NARROW, "--protocol", *protocol.split()]
    write_as_earlier_version(output("trace", *options), seed=7)
    ended = run("explain", value, "--trace", "old")
    assert ended.stderr.count("the events are those of the file") == 1
    assert "upload" in ended.stdout
    assert without_scenario(ended.stdout) == without_scenario(output("explain", value, *options))


@pytest.mark.parametrize("value", ["--lost", "--slowest"])
def test_a_trace_with_the_same_events_is_explained_like_its_run(value):
    options = ["tree4", "--loss", "0.02", "--time-limit", "2", "--recovery", "3s"]
    write_as_earlier_version(output("trace", *options))
    assert output("explain", value, "--trace", "old") == output("explain", value, *options)


def test_a_new_run_with_the_same_digest_does_not_vouch_for_other_events():
    trace = HUB_TRACE.read_text().replace('"at-us":213516', '"at-us":213517')
    pathlib.Path("old").write_text(trace)
    assert "the events are those of the file" in run("explain", "3", "--trace", "old").stderr


def test_the_messages_of_a_protocol_file_have_their_whole_size():
    options = [*NARROW, "--protocol", ROOT / "docs/examples/protocols/gossipsub.py"]
    output("trace", *options, "--output", "trace")
    # The queue, the upload, the flight and the total. A trace lacks the file's validation time.
    last_columns = r"(?m)^n\d+>n\d+[ \d.]* ([\d.]+) +([\d.]+) +([\d.]+) +([\d.]+)"
    direct, traced = (
        re.findall(last_columns, output("explain", "5", *words))
        for words in (options, ["--trace", "trace"]))
    assert direct and traced == direct
