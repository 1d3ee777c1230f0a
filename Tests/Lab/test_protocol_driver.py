"""gossip_lab.testing, and the kit's behaviour that one node shows. No program runs."""

from __future__ import annotations

import dataclasses
import pathlib
import subprocess
import sys

import pytest

from programs import PATIENCE, ROOT

KIT = ROOT / "Sources/ProtocolFiles/Kit"
sys.path.append(str(KIT))
# A new file among the sources would make the programs look out of date.
sys.dont_write_bytecode = True

from gossip_lab import Node, ProtocolError  # noqa: E402
from gossip_lab.testing import Driver, Sent  # noqa: E402

pytestmark = pytest.mark.smoke


class Fanout(Node):
    fanout = 2

    def on_value(self, value, sender):
        for peer in self.pick(set(self.neighbors) - {sender}, self.fanout):
            self.send(peer, "push", values=[value])


class Diary(Node):
    """Writes down its events."""

    def on_start(self):
        self.events = ["start"]

    def on_value(self, value, sender):
        self.events.append(("value", value, sender))

    def on_note(self, message):
        self.events.append(message)

    def on_wait(self, message):
        for delay in message.numbers:
            self.after(delay, "ring", len(self.events))
            self.events.append("wait")

    def on_ring(self, number):
        self.send(1, "note", numbers=[number, self.now])


def doing(action):
    """Returns a driver whose node has called `action(node)` at its start."""
    return Driver(type("Protocol", (Diary,), {"on_start": action}))


def peers(sent):
    return [message.peer for message in sent]


def test_each_call_returns_its_own_messages_and_sent_has_all():
    driver = Driver(Fanout, neighbors=[3])
    first, second = [Sent(3, "push", values=[0])], [Sent(3, "push", values=[7])]
    assert driver.broadcast(0) == first
    assert driver.receive(4, "push", values=[7, 0, 7]) == second
    assert driver.receive(3, "push", values=[8]) == driver.broadcast(8) == []
    assert driver.sent == first + second


def test_a_handler_gets_the_whole_message_before_on_value_gets_the_new_values():
    driver = Driver(Diary)
    driver.broadcast(5)
    driver.receive(2, "note", values={6, 5}, about=[9], numbers=[-1, 0.5])
    assert driver.node.events == [
        "start", ("value", 5, None), (2, [5, 6], [9], [-1, 0.5]), ("value", 6, 2)]
    assert [value for value in range(12) if driver.node.has(value)] == [5, 6]


def test_timers_fire_at_their_times_and_in_the_order_of_setting():
    driver = Driver(Diary)
    driver.receive(1, "wait", numbers=[0.3, 0.1, 0.3, 0.31])
    assert [sent.numbers for sent in driver.advance(0.1)] == [[2, 0.1]]
    assert [sent.numbers for sent in driver.advance(0.2)] == [[1, 0.3], [3, 0.3]]
    assert driver.advance(0.005) == []
    assert driver.node.now == 0.305


def test_a_restart_loses_fields_values_and_timers_but_not_the_time():
    driver = Driver(Diary)
    driver.receive(1, "wait", values=[0], numbers=[2])
    driver.advance(1)
    driver.restart()
    assert (driver.node.events, driver.node.has(0), driver.node.now) == (["start"], False, 1)
    assert driver.advance(5) == []


def test_a_test_can_change_a_field():
    driver = Driver(Diary)
    driver.node.events = []
    driver.broadcast(0)
    assert driver.node.events == [("value", 0, None)]


def test_a_test_sets_the_size_of_values_and_the_closed_connections():
    class Reporter(Diary):
        def on_value(self, value, sender):
            self.send(1, "note", numbers=[self.value_size, *self.disconnected])

    driver = Driver(Reporter, value_size=500)
    assert driver.broadcast(0)[0].numbers == [500]
    driver.disconnected.add(3)
    assert driver.broadcast(1)[0].numbers == [500, 3]


def test_settings_apply_to_one_driver():
    wide = Driver(Fanout, neighbors=range(1, 9), settings={"fanout": 5})
    usual = Driver(Fanout, neighbors=range(1, 9))
    assert (len(wide.broadcast(0)), len(usual.broadcast(0))) == (5, 2)


def test_random_choices_depend_only_on_the_seed():
    def choices(seed, is_disturbed=False):
        driver = Driver(Fanout, neighbors=range(1, 25), seed=seed)
        for value in range(8):
            if is_disturbed:
                Driver(Fanout, neighbors=[1, 2]).broadcast(value)
            driver.broadcast(value)
        return peers(driver.sent)

    assert choices(1) == choices(1, is_disturbed=True) != choices(2)
    assert len(set(choices(1))) > 4


@pytest.mark.parametrize("action, words", [
    (lambda node: node.send(25, "note"), "a peer is a number from 0 to 24"),
    (lambda node: node.send(1, "ping"), "add 'def on_ping"),
    (lambda node: node.send(1, "push", values=[3]), "does not hold value 3"),
    (lambda node: setattr(node, "rule", {}.keys()), "self.rule cannot be stored"),
    (lambda node: node.after(1, "ring", {}.keys()), "a timer's argument cannot be stored"),
    (lambda node: setattr(node, "mark", "leader"), "one narrow character"),
    (lambda node: setattr(node, "links", [99]), "self.links: a peer"),
])
def test_a_mistake_of_the_protocol_is_raised(action, words):
    with pytest.raises(ProtocolError, match=words):
        doing(action)


@pytest.mark.parametrize("call, words", [
    (lambda: Driver(Fanout, settings={"fan": 1}), "no setting 'fan': it has fanout"),
    (lambda: Driver(Fanout, neighbors=[25]), "has no node 25"),
    (lambda: Driver(Diary).broadcast(-1), "a value is a number from 0"),
    (lambda: Driver(Diary).receive(1, "notes", numbers=[1]), "did you mean 'note'"),
    (lambda: Driver(Diary).receive(25, "note"), "a peer is a number from 0 to 24"),
    (lambda: Driver(Diary).advance(-1), "0 or more seconds"),
])
def test_a_mistake_of_the_test_is_raised(call, words):
    with pytest.raises((ValueError, ProtocolError), match=words):
        call()


def test_a_timer_without_end_is_an_error():
    class Spinner(Node):
        def on_start(self):
            self.after(0, "spin")

        on_spin = on_start

    with pytest.raises(ProtocolError, match="give 'spin' a longer delay"):
        Driver(Spinner).advance(1)


def test_an_empty_batch_needs_no_handler():
    assert doing(lambda node: node.send(1, "batch", values=[])).sent == [Sent(1, "batch")]


def test_the_generator_in_a_field_still_follows_the_seed():
    class Dice(Node):
        def on_start(self):
            self.generator = self.random

        def on_value(self, value, sender):
            self.send(self.generator.randrange(25), "push", values=[value])

    driver = Driver(Dice)
    assert len({driver.broadcast(value)[0].peer for value in range(8)}) > 1


def test_a_dataclass_gets_its_settings():
    @dataclasses.dataclass
    class Declared(Fanout):
        fanout: int = 1
        seen: list[int] = dataclasses.field(default_factory=list)

    driver = Driver(Declared, neighbors=range(1, 9), settings={"fanout": 4})
    assert (len(driver.broadcast(0)), driver.node.seen) == (4, [])


def test_a_type_checker_accepts_a_plain_protocol_and_finds_mistakes(monkeypatch):
    pytest.importorskip("mypy")
    monkeypatch.setenv("MYPYPATH", str(KIT))
    pathlib.Path("fanout.py").write_text("""\
from gossip_lab import Node
from gossip_lab.testing import Driver

class Fanout(Node):
    fanout = 3

    def on_value(self, value, sender):
        for peer in self.pick(set(self.neighbors) - {sender}, self.fanout):
            self.send(peer, "push", values=[value])

fanout: int = Driver(Fanout).node.fanout
Driver(Fanout).node.send("push", 1)
""")
    ended = subprocess.run(
        [sys.executable, "-m", "mypy", "--check-untyped-defs", "--no-error-summary", "fanout.py"],
        capture_output=True, text=True, timeout=PATIENCE)
    assert {line.split(":")[1] for line in ended.stdout.splitlines()} == {"12"}, ended


@dataclasses.dataclass
class Budget:
    left: int = 1


class Twice(Node):
    def on_start(self):
        budget = Budget()
        for peer in 1, 2:
            self.after(1, "spend", peer, budget)

    def on_spend(self, peer, budget):
        if budget.left:
            budget.left -= 1
            self.send(peer, "push", values=[])


def test_timers_share_an_object():
    assert [sent.peer for sent in Driver(Twice).advance(1)] == [1]
