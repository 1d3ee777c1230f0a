"""A summary says what its figures are, and where a prediction is unreliable."""

import json
import pathlib
import re

import pytest

from laboratory import output, refusal, run

SYNCHRONOUS = ["--batch-clock", "synchronous", "--time-limit", "1"]


def words(text):
    """Returns a text without its line breaks and indentation."""
    return " ".join(text.split())


def report(*options):
    return json.loads(output("run", *options, "--format", "json"))


def test_a_verdict_on_several_runs_has_their_range():
    costs = sorted(
        report("heap", "--seed", seed)["net"]["servers"]["msgs-per-op"] for seed in ("42", "43"))
    reason = f"{costs[0]:.2f} to {costs[1]:.2f} msgs/op, limit 20"
    assert f"in 2 of 2 runs, not passed: {reason}" in words(output("run", "heap", "--runs", "2"))
    assert f"heap: in 2 of 2 runs, not passed: {reason}" in words(
        output("race", "grid", "heap", "--runs", "2"))
    asked = run("run", "heap", "--runs", "2", "--challenge", "3e", "--format", "json")
    assert json.loads(asked.stdout)["challenge"]["reasons"] == [reason]


def test_means_are_called_means():
    series = output("run", "--time-limit", "1", "--runs", "3")
    for name in "messages", "stable", "propagation", "by kind":
        assert re.search(rf"^{name}  .*(\n +)?\(mean of 3 runs\)$", series, re.M), name
    race = output("race", "grid", "heap", "--time-limit", "1", "--runs", "3")
    assert "in max latency (mean of 3 runs)." in words(race)
    assert re.search(r"^mean of 3 runs +grid +heap", race, re.M)


@pytest.mark.parametrize("options, has_caution", [
    (["tree10", "--batch-interval", "100ms", *SYNCHRONOUS], True),
    (["tree10", "--batch-interval", "50ms", *SYNCHRONOUS, "--runs", "2"], True),
    (["tree10", "--batch-interval", "150ms", *SYNCHRONOUS], False),
    (["tree10", "--batch-interval", "100ms", *SYNCHRONOUS, "--latency", "0"], False),
    (["tree10", "--batch-interval", "100ms", *SYNCHRONOUS, "--latency-dist", "uniform"], False),
    (["tree10", "--batch-interval", "100ms", "--time-limit", "1"], False),
    (["direct", "--batch-interval", "100ms", *SYNCHRONOUS], False)])
def test_batches_that_arrive_as_the_timers_tick_get_a_caution(options, has_caution):
    text = words(run("run", *options).stdout)
    assert text.startswith("valid")
    assert ("is a multiple of the batch interval" in text) == has_caution


def test_the_guide_has_the_messages_of_hub_and_direct():
    def kinds(*options):
        return set(report(*options)["net"]["servers"]["by-kind"])
    assert kinds("hub", "--batch-interval", "400ms") == {"report", "batch"}

    direct = ["direct", "--batch-interval", "1500ms", "--batch-clock", "synchronous"]
    assert kinds(*direct) == {"push"}
    assert re.search("4.17 msgs/op.* 1938 operations", output("run", *direct), re.S)
    assert re.search("4.67 msgs/op.* 1691 operations", output("run", *direct, "--rate", "87"), re.S)


def test_a_trace_that_differs_in_a_last_digit_names_the_math_library():
    pathlib.Path("noisy.py").write_text(
        "from gossip_lab import Node\n\n\n"
        "class Noisy(Node):\n"
        "    def on_start(self):\n"
        "        self.send(self.neighbors[0], 'reading', level=self.random.gauss(0, 1))\n\n"
        "    def on_reading(self, message):\n"
        "        pass\n")
    trace = run("trace", "noisy.py", "--rate", "0", "--time-limit", "1").stdout
    other, count = re.subn(r"'level': -?\d\.\d+", r"\g<0>1", trace, count=1)
    assert count == 1
    pathlib.Path("noisy.trace").write_text(other)
    refusal("replay", "noisy.trace", "--protocol", "noisy.py", says=["the system's math library"])
