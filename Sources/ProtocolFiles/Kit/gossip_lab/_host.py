"""The nodes of a protocol file in one process: their events, checkpoints and checks."""

from __future__ import annotations

import io
import json
import math
from typing import Any

from . import _frames
from ._context import Context
from ._errors import ProtocolError
from ._events import LiveNode
from ._fields import fields_of
from ._frames import CONNECT, MESSAGE, START, STOP, TIMER, VALUES
from ._message import received
from ._output import Output
from ._program import Program
from ._sets import unstable_order

# Most mistakes show in the first events of the first nodes, so each of those is checked.
_FIRST_NODES, _FIRST_EVENTS = 32, 16
# Later checkpoints are further apart for a larger state, so that their cost per event is constant.
_SHORTEST_INTERVAL, _BYTES_PER_EVENT = 256, 24
# The largest state that is compared after a repeated event, in bytes.
_COMPARED_BYTES = 4_096


class Slot(LiveNode):
    """A node with the settings of its run, and the schedule of its checkpoints."""

    settings: bytes
    #: The latest checkpoint if the next event is to be repeated from it, and otherwise None.
    origin: bytes | None
    #: The number of events at which the next checkpoint is due.
    due: int
    #: The number of fields at the latest checkpoint. A new field is checked at once.
    field_count: int

    def plan(self, checkpoint: bytes) -> None:
        is_early, is_first = self.event_count < _FIRST_EVENTS, self.context.id < _FIRST_NODES
        interval = max(_SHORTEST_INTERVAL, len(checkpoint) // _BYTES_PER_EVENT)
        # The exact size of a pickle differs between processes, and rounding hides that.
        interval = 1 << interval.bit_length() - 1
        if is_first:
            # The distance grows gradually, and differently at each node, to leave no gap.
            growing = self.event_count * (8 + self.context.id) // 24
            interval = 1 if is_early else min(interval, growing)
        self.due = self.event_count + interval
        self.origin = checkpoint if is_first or not is_early else None
        self.field_count = len(vars(self.node))


class Host:
    """Keeps nodes alive in numbered slots."""

    def __init__(self, program: Program, output: Output) -> None:
        self.program, self.output = program, output
        self.slots: dict[int, Slot] = {}
        #: The node of the latest event.
        self.latest: Slot | None = None
        #: The request whose handlers are running; None between handlers.
        self.running: list[int] | None = None
        #: True if a batch should end after its present event, because the simulator is waiting.
        self.is_hurried = False
        self._settings = b"{}"
        #: The effects of the events that have not been answered yet.
        self.reply = _frames.Reply(program.verbs)

    def restore(self, words: list[int], tail: bytes) -> None:
        """Puts a node into a slot, from its settings, its checkpoint and the requests since."""
        _, slot, id, node_count, settings_size, checkpoint_size, history_size = words
        stream = io.BytesIO(tail)
        settings = stream.read(settings_size)
        self._configure(settings)
        live = self.slots[slot] = self._create(id, node_count, stream.read(checkpoint_size))
        if not history_size:
            return
        with self.output.muted():
            while request := _frames.read(stream):
                if request[0][0] == CONNECT:
                    connect(live.context, request[0])
                else:
                    self._run(live, *request)
                    live.sets.rebuild(vars(live.node))
                    live.origin = None

    def handle(self, batch: list[int], tails: bytes) -> None:
        """Runs the events of a batch, up to the first that an earlier one may have changed."""
        end, tail_end, limit = 1, 0, math.inf
        connection: list[int] | None = None
        self.is_hurried = False
        while end < len(batch):
            tail_start, tail_end = tail_end, tail_end + batch[end]
            start, end = end + 2, end + 2 + batch[end + 1]
            words = batch[start:end]
            if words[0] == CONNECT:
                connection = words
                continue
            if words[2] >= limit:
                return
            live = self.slots[words[1]]
            if connection:
                connect(live.context, connection)
                connection = None
            links = live.shown[1]
            self._handle(live, words, tails[tail_start:tail_end])
            if live.context.timers:
                limit = min(limit, words[2] + min(live.context.timers)[0])
            if self.is_hurried or live.has_new_appearance and live.shown[1] != links:
                return

    def _handle(self, live: Slot, words: list[int], tail: bytes) -> None:
        if live.settings != self._settings:
            self._configure(live.settings)
        self._run(live, words, tail)
        fields, checkpoint = live.node.__dict__, b""
        if words[0] == STOP:
            # It is not repeated, because it may close a file.
            if live.context.sends or live.context.timers:
                self.output.warn("the run is over, so messages and timers of on_stop are dropped")
            self.program.shared.check(is_thorough=live.context.id == 0)
        elif live.origin is not None:
            self._check(live, live.origin, words, tail)
        live.origin = None
        if (live.event_count >= live.due or len(fields) > live.field_count) and words[0] != STOP:
            checkpoint = live.checkpoint()
            live.plan(checkpoint)
        elif fields:
            live.sets.rebuild(fields)
        printed = self.output.take() if self.output.is_used else ()
        self.reply.add(live, printed, checkpoint)

    def _configure(self, settings: bytes) -> None:
        if settings != self._settings:
            self.program.configure(json.loads(settings))
            self._settings = settings

    def _create(self, id: int, node_count: int, checkpoint: bytes) -> Slot:
        program = self.program
        live = Slot(program.protocol, Context(program.handlers, id, node_count), program.storage)
        live.settings = self._settings
        if checkpoint:
            live.restore(checkpoint)
        live.plan(checkpoint)
        return live

    def _run(self, live: Slot, words: list[int], tail: bytes) -> None:
        self.latest, self.running = live, words
        context = live.context
        kind, _, microseconds, seed, context.value_limit, held_size = words[:6]
        start = 6 + held_size
        if held_size == 2:
            context.held[words[6]] = words[7]
        elif held_size:
            context.held.update(zip(words[6:start:2], words[7:start:2]))
        context.begin(microseconds, seed)
        if self.program.seed_numpy:
            self.program.seed_numpy(seed % 2**32)
        if kind == VALUES:
            sender = words[start] if words[start] >= 0 else None
            for value in words[start + 2 :]:
                live.node.on_value(value, sender)
        elif kind == MESSAGE:
            self._deliver(live, words, start, tail)
        elif kind == TIMER:
            live.fire(self.program.verbs[words[start]], words[start + 1])
        elif kind == START:
            live.start()
        elif self.program.stops:
            live.node.on_stop()
        live.end_event()
        self.running = None

    def _deliver(self, live: Slot, words: list[int], start: int, tail: bytes) -> None:
        lists, end = [], start + 2
        for _ in range(4):
            first, end = end + 1, end + 1 + words[end]
            lists.append(words[first:end])
        new, values, about, numbers = lists
        numbers = _frames.decode_numbers(numbers)
        message = received(words[start], values, about, numbers, tail.decode())
        live.deliver(self.program.verbs[words[start + 1]], message, new)

    def _check(self, live: Slot, origin: bytes, words: list[int], tail: bytes) -> None:
        """Repeats the event that has followed the checkpoint `origin`, and compares the results."""
        self.program.shared.check()
        fields = fields_of(live.node)
        if words[0] == START:
            self._check_settings(fields)
        unstable = {
            name: f"self.{name} holds a set whose order differs between runs, because {reason}: "
            "sort it before you use its order"
            for name, value in fields.items()
            if (reason := unstable_order(value))
        }
        twin = self._create(live.context.id, live.context.node_count, origin)
        twin.context.connections = live.context.connections
        with self.output.muted():
            self._run(twin, words, tail)
        self.latest = live
        subject = "results" if _results(twin) != _results(live) else None
        if not subject and not unstable and len(origin) <= _COMPARED_BYTES:
            subject = _differing_field(live, twin)
        if subject:
            advice = next(iter(unstable.values()), None) or (
                "keep all state in fields of self, take the time from self.now, and seed other "
                "generators with self.random.getrandbits(64)"
            )
            raise ProtocolError(
                f"the same event had different {subject} in two tries, so a run could not be "
                f"repeated or rewound: {advice}"
            )
        for warning in unstable.values():
            self.output.warn(warning)

    def _check_settings(self, fields: dict[str, Any]) -> None:
        for name, value in json.loads(self._settings).items():
            if not _are_equal(fields.get(name, value), value):
                self.output.warn(
                    f"the field self.{name} hides the setting {name}={value}: "
                    "remove the assignment, or give the field another name"
                )


def connect(context: Context, words: list[int]) -> None:
    """Applies a request with the size of values, the closed connections and runs of neighbours."""
    end = 4 + words[3]
    runs = tuple(map(range, words[end::2], words[end + 1 :: 2]))
    context.connect(runs, words[4:end], value_size=words[2])


def _results(live: Slot) -> str:
    # As text, because a NaN differs from itself.
    context = live.context
    sends = [(peer, *send[1:]) for send in context.sends for peer in send[0]]
    return repr([sends, context.timers, context.records, live.appearance()])


def _differing_field(live: Slot, twin: Slot) -> str | None:
    others, dump = fields_of(twin.node), live.storage.dump
    for name, value in fields_of(live.node).items():
        if not _are_equal(value, others.get(name)):
            live.storage.check(value, f"self.{name}", live.node)
            if dump(value, live.node) != dump(others.get(name), twin.node):
                return f"values of self.{name}"
    return None


def _are_equal(value: Any, other: Any) -> bool:
    try:
        return bool(value == other)
    except (ValueError, RecursionError):
        # An array has no single truth value, and a cycle has no end.
        return False
