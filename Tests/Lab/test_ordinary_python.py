"""Ordinary Python in protocol files: fields, data in messages, randomness and recorded numbers."""

import csv
import json
import os
import pathlib
import subprocess
import sys
import textwrap

import pytest
from laboratory import output, refusal, run

from programs import DASHBOARD, LABORATORY, NODE, PATIENCE

IDLE = ["p.py", "--rate", "0"]
PAIR = [*IDLE, "--node-count", "2"]
FLOOD = """
def on_value(self, value, sender):
    for peer in self.neighbors:
        self.send(peer, "push", values=[value])
"""


def write(body, head=""):
    body = textwrap.indent(body.strip("\n"), "    ")
    text = f"import random\nfrom gossip_lab import Node\n{head}\nclass P(Node):\n{body}\n"
    pathlib.Path("p.py").write_text(text)


def printed(*words, **settings):
    ended = run("run", *words, **settings)
    assert ended.returncode == 0, ended
    return [line.split(": ", 1)[1] for line in ended.stderr.splitlines()]


def report(*words):
    return json.loads(run("run", *words, "--format", "json").stdout)


# Fields.


@pytest.mark.parametrize("field, check", [
    ("Box(self)", "self.field.content.now == 1"),
    ("self.__private", "self.field() is self"),
    ("lambda: self.now", "self.field() == 1"),
    ("collections.defaultdict(lambda: 7)", "self.field[0] == 7"),
    ("[UNSET, LEADER]", "self.field[0] is UNSET and self.field[1] is LEADER"),
    ("self.other = {1}", "self.field is self.other"),
])
def test_a_field_keeps_its_meaning(field, check):
    write(f"""
def on_start(self):
    self.field = {field}
    for step in range(1, 41): self.after(step / 40, "tick")
def on_tick(self):
    if self.now == 1: print({check})
def __private(self): return self
""", head="import collections\nUNSET, LEADER = object(), 'the leader'\n"
        "class Box:\n    def __init__(self, content): self.content = content")
    assert printed(*PAIR) == ["True", "True"]


def test_a_field_in_a_slot_is_kept():
    write("__slots__ = ['a']\ndef on_start(self): self.a = 3\ndef on_stop(self): print(self.a)")
    assert printed(*PAIR) == ["3", "3"]


def test_small_sets_have_the_order_of_version_0_8_0():
    write("""
def on_start(self):
    self.pending, self.by_peer = set(), {peer: set() for peer in self.neighbors}
    self.alias = self.pending
    self.after(0.3, "flush")
def on_value(self, value, sender):
    self.pending.add(value)
def on_flush(self):
    for _ in range(len(self.pending) * 2 // 3):
        value = self.pending.pop()
        for values in self.by_peer.values(): values.add(value)
    for peer, values in self.by_peer.items():
        batch = list(values)[:9]
        values -= set(batch)
        self.send(peer, "push", values=batch)
    self.after(0.3, "flush")
""")
    assert report("p.py", "--node-count", "4", "--time-limit", "6")["digest"] == "de7f896fcbe3a5ed"


def test_a_file_gets_each_line_once():
    write(FLOOD + "    OUT.write('a\\n')\n    with open('more', 'a') as more: more.write('b')",
          head="OUT = open('lines', 'w')")
    count = 25 * report("p.py", "--time-limit", "1")["propagation"]["complete-count"]
    assert pathlib.Path("lines").read_text() == "a\n" * count
    assert pathlib.Path("more").read_text() == "b" * count


@pytest.mark.parametrize("network", ["maelstrom", "ideal"])
def test_batches_of_events_change_nothing(network):
    """A trace handles one event at a time."""
    write(FLOOD + """    print(value, random.random())
    if value % 9 == 0: self.after(random.random() / 5, "later", value)
def on_later(self, value):
    self.links = self.pick(range(self.node_count), 2)
    self.send(self.links[0], "push", values=[value])
""")
    words = ["p.py", "--network", network, "--time-limit", "2", "--fault", "kill n3 at 1s for 0.2s"]
    batched, single = run("run", *words, "--format", "json"), run("trace", *words)
    last = json.loads(single.stdout.splitlines()[-1])
    assert json.loads(batched.stdout)["digest"] == last["digest"]
    assert batched.stderr == single.stderr != ""


def test_a_failure_in_a_batch_names_its_own_event():
    write(FLOOD + "    assert (self.id, value) != (7, 50)")
    refusal("run", "p.py", says=["AssertionError", "at n7", "on value 50"])


# Data.

DATA = """dict(colour='r"é', count=2**70, clock={0: (1.0, None)}, peer={b"x"}, far=float("inf"))"""
ECHO = f"""
def on_start(self):
    if self.id == 0:
        data = {DATA}
        self.send(1, "vote", **data)
        data["clock"].clear()
def on_vote(self, message):
    print(repr(vars(message)) == repr({DATA}), message.count)
"""


def test_the_receiver_gets_a_copy_of_the_data():
    write(ECHO)
    assert printed(*PAIR) == [f"True {2**70}"]


def test_data_crosses_the_wire_with_its_simulated_size():
    write(ECHO)

    def node(name, line):
        body = {"type": "init", "node_id": name, "node_ids": ["n0", "n1"]}
        init = json.dumps({"src": "c1", "dest": name, "body": body})
        return subprocess.run(
            [NODE, "--protocol", "p.py"], input=f"{init}\n{line}", capture_output=True, text=True,
            timeout=PATIENCE)

    line = node("n0", '{"src":"c1","dest":"n0","body":{"type":"read"}}').stdout
    assert len(line) == report(*PAIR)["net"]["servers"]["byte-count"]
    assert f"True {2**70}" in node("n1", line).stderr


@pytest.mark.parametrize("numbers", ["{0: 70}", "[(1, 2), None]"])
def test_numbers_of_another_shape_arrive_unchanged(numbers):
    write(f"def on_start(self): self.send(0, 'x', numbers={numbers})\n"
          "def on_x(self, message): print(message.numbers)")
    assert printed(*PAIR) == [numbers] * 2


@pytest.mark.parametrize("statement, part", [
    ("self.send(0, 'x', thing=object())", "thing= holds"),
    ("self.send(0, 'x', sender=7)", "origin="),
    ("self.send(0, 'x', color=1)", "the message has no 'colour'"),
    ("self.record('a b', 1)", "the name is a word"),
    ("self.record('a', float('inf'))", "a finite number"),
    ("COUNTS[self.id] += 1", "COUNTS has changed"),
    ("breakpoint()", "Driver"),
])
def test_a_mistake_is_refused(statement, part):
    write(f"def on_start(self): {statement}\ndef on_x(self, message): message.colour",
          head="COUNTS = [0] * 3000")
    refusal("run", *PAIR, says=[part])


# The same run every time.


@pytest.mark.parametrize("statement, part", [
    ("if self.now > 5: self.last = time.time_ns()", "two tries"),
    ("if self.now == 29.75: SEEN.append(1)", "SEEN has changed"),
])
def test_a_late_mistake_is_found(statement, part):
    write(f"""
def on_start(self):
    self.last = 0
    self.on_tick()
def on_tick(self):
    self.after(0.25, "tick")
    {statement}
""", head="import time\nSEEN = []")
    refusal("run", *PAIR, says=[part])


def test_the_module_random_follows_the_seed_even_while_the_file_loads():
    write("def on_start(self): print(EARLY, choice(range(10**9)))",
          head="from random import choice\nEARLY = random.random()")
    first, again, other = (printed(*PAIR, "--seed", seed)[0].split() for seed in "112")
    assert first == again and not set(first) & set(other)


def test_a_wrapper_around_python_cannot_change_hashes(folder):
    write("def on_start(self): print(hash('a'))")
    (folder / "python3").write_text(f'#!/bin/bash\nexec {sys.executable} "$@"\n')
    (folder / "python3").chmod(0o755)
    one, two = (printed(*PAIR, env={"PATH": str(folder), "PYTHONHASHSEED": seed}) for seed in "12")
    assert one == two


def test_a_program_in_a_virtual_environment_uses_its_python(folder):
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", "env"], check=True)
    os.symlink(LABORATORY, "env/bin/gossip-lab")
    write("def on_start(self): print(sys.prefix)", head="import sys")
    ended = subprocess.run(
        ["env/bin/gossip-lab", "run", *PAIR], env={}, capture_output=True, text=True,
        timeout=PATIENCE)
    assert ended.stderr.endswith("/env\n"), ended


def test_the_hash_covers_a_file_on_the_search_path(folder):
    write(FLOOD, head="import sys\nsys.path.insert(0, '.')\nimport params")
    hashes = set()
    for text in "A = 1", "A = 2":
        (folder / "params.py").write_text(text)
        hashes.add(report(*PAIR)["scenario"]["protocol-hash"])
    assert len(hashes) == 2


def test_a_replay_names_both_versions_of_python(folder):
    write(FLOOD)
    head, *events = output("trace", "p.py", "--time-limit", "0.1").splitlines(keepends=True)
    version = json.loads(head)["python"]
    head = head.replace(f'"python":"{version}"', '"python":"3.0"')
    (folder / "same").write_text("".join([head, *events]))
    (folder / "other").write_text("".join([head, *events[1:]]))
    assert "all as in the file" in output("replay", "same", "--protocol", "p.py")
    refusal("replay", "other", "--protocol", "p.py", says=["Python 3.0", f"Python {version}"])


def test_a_set_without_a_fixed_order_gets_one_warning():
    write("def on_start(self): self.all = {object()}")
    (line,) = printed(*PAIR)
    assert "self.all holds" in line


@pytest.mark.parametrize("statement", [
    "self.fanout = 2", "self.fanout, self.x = 2, 0", "self.fanout = 2; self.fanout += 1",
    "setattr(self, 'fanout', 2)"])
def test_a_setting_that_a_field_hides_is_refused(statement):
    write(f"fanout = 2\ndef on_start(self): {statement}")
    refusal("run", *PAIR, "--fanout", "1", says=["hides the setting fanout=1"])
    refusal("sweep", *PAIR, "--set", "fanout=1,4", "--runs", "1", "--format", "text",
            says=["hides the setting"])


@pytest.mark.parametrize("statement", ["self.fanout *= 3", "self.fanout = self.fanout + 2"])
def test_a_node_may_adjust_a_setting(statement):
    write(f"fanout = 2\ndef on_start(self): {statement}; print(self.fanout)")
    assert printed(*PAIR, "--fanout", "1") == ["3", "3"]


# Recorded numbers.

NUMBERS = """
scale = 1.0
def on_start(self):
    self.record("x", -self.id * self.scale)
    self.mark = "*" if self.id == 0 else None
def on_stop(self):
    self.record("end", self.now)
    if self.id < 0: self.record("never", 1)
"""


def test_a_report_has_the_statistics_and_no_values():
    write(NUMBERS)
    metrics = report(*IDLE, "--node-count", "5", "--network", "ideal")["p.py"]
    statistics = [metrics[f"x.{name}"] for name in ("count", "mean", "variance", "min", "max")]
    assert statistics == [5, -2, 2, -4, 0]
    assert (metrics["end.min"], metrics["mark.*"], metrics["never.mean"]) == (30, 1, None)
    text = output("run", *IDLE)
    assert "no node has recorded it" in text and "value" not in text


def test_a_session_stops_its_nodes():
    write(NUMBERS)
    metrics = report(*IDLE, "--do", "kill n1@1 end@2")["p.py"]
    assert (metrics["end.max"], metrics["end.count"]) == (2, 24)


def test_a_timer_called_stop_keeps_its_handler():
    write('def on_start(self): self.after(1, "stop")\ndef on_stop(self): print(self.now)')
    assert printed(*PAIR) == ["1.0", "1.0"]


def test_sweeps_and_goals_have_the_statistics():
    write(NUMBERS)
    sweep = ["sweep", *IDLE, "--set", "scale=1,1e30", "--runs", "2"]
    goal = ["--goal", "x.mean < -100 and mark.* = 1"]
    summary = output(*sweep, *goal, "--output", "runs.ndjson")
    assert "x.mean -1.2e31" in summary and summary == output("report", "runs.ndjson", *goal)
    assert next(csv.DictReader(output(*sweep, "--format", "csv").splitlines()))["x.min"] == "-24"


@pytest.mark.parametrize("view", ["map", "statistics", "nodes"])
def test_the_dashboard_charts_them_in_place_of_values(view):
    write(NUMBERS)
    screen = subprocess.run(
        [DASHBOARD, *IDLE, "--do", "end@2", "--view", view, "--print", "120x40"],
        capture_output=True, text=True, timeout=PATIENCE).stdout
    assert "nodes per mark" in screen and "x: mean -12" in screen and "value" not in screen.lower()
