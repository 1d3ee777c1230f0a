"""The hub repairs a few lost messages quickly, although its clients keep writing."""

import json
import shlex

import pytest

from laboratory import output

SMALL = "--gossip-mode none --node-count 4 --rate 60 --latency 100 --time-limit 15"


def report(line):
    return json.loads(output("run", *shlex.split(line), "--format", "json"))


@pytest.mark.parametrize("line, seconds", [
    ("hub --batch-interval 100ms --node-count 5 --rate 100 --time-limit 15 "
     "--do 'drop next n0>n3@5s drop next n3>n0@5.3s'", 1.5),
    ("default-node --rate 500 --latency 200 --time-limit 10 "
     "--do 'drop next n0>n7@5s drop next n7>n0@5.4s'", 2),
    (f"hub {SMALL} --seed 799 --do 'drop next n3>n0@3192ms drop next n3>n0@3646ms'", 2),
    (f"hub {SMALL} --batch-interval 100ms --durable --seed 232 "
     "--do 'pause n0@3054ms resume n0@4054ms drop next n2>n1@4173ms'", 2)])
def test_an_answer_does_not_acknowledge_a_later_report(line, seconds):
    result = report(line)
    assert result["valid?"] is True
    assert result["propagation"]["latencies"]["1"] < seconds * 1000


# The digests are those of version 0.14.0. In these runs, answers cross later reports.
@pytest.mark.parametrize("line, digest", [
    ("default-node --no-hand-off --latency 550 --node-count 5",
     "84cdafe43047ebbf"),
    ("default-node --no-hand-off --latency 100 --latency-dist exponential --node-count 9",
     "15368b28acfb5a2a"),
    # A batch overtakes an answer, which requests an entry of that batch.
    ("default-node --no-hand-off --latency 200 --latency-dist exponential --seed 1",
     "cf0b3ac3b59d41ac"),
    ("hub --latency 300 --node-count 5",
     "e1bac8759db11871"),
    ("hub --batch-interval 100ms --latency 200 --latency-dist uniform --node-count 5",
     "1af9c57bd3c45402"),
    ("frontier-3d --rate 1 --node-count 5",
     "45a7596bf6163ffa"),
])
def test_a_slow_message_is_not_taken_for_a_lost_one(line, digest):
    assert report(line)["digest"] == digest
