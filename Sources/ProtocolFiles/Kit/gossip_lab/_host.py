"""The nodes of a protocol file in one process: their events, and the schedule of their checks."""

from __future__ import annotations

import io
import json
import marshal
import math

from . import _checks
from ._context import Context
from ._errors import warn
from ._events import LiveNode
from ._frames import MESSAGE, START, STOP, TIMER, VALUES, Effects, Event
from ._message import received
from ._output import Output
from ._program import Program
from ._random import GENERATOR

# Most mistakes show in the first events of the first nodes, so each of those is checked.
_FIRST_NODES, _FIRST_EVENTS = 32, 16
# Later checkpoints are further apart for a larger state, so that their cost per event is constant.
# The events that are stored between two checkpoints take a few times the memory of a checkpoint.
_SHORTEST_INTERVAL, _BYTES_PER_EVENT = 256, 24


class Slot(LiveNode):
    """A node with the settings of its run, and the schedule of its checkpoints."""

    settings: str
    #: The latest checkpoint if the next event is to be repeated from it, and otherwise None.
    origin: bytes | None
    #: The number of events at which the next checkpoint is due.
    due: int
    #: The number of fields at the latest checkpoint. A new field is checked at once.
    field_count: int

    def plan(self, checkpoint: bytes) -> None:
        """Schedules the next checkpoint, using only the node's own history.

        A checkpoint may reorder sets. Stored runs therefore depend on the times of checkpoints, and
        thus on their sizes.
        """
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
        self.program = program
        self.output = output
        self.slots: dict[int, Slot] = {}
        #: The node of the latest event.
        self.latest: Slot | None = None
        #: The event whose handlers are running; None between handlers.
        self.running: Event | None = None
        #: True if a batch should end after its present event, because the simulator is waiting.
        self.is_hurried = False
        #: The effects of the events that have not been answered yet.
        self.effects: list[Effects] = []
        self._settings = "{}"

    def restore(
        self, slot: int, identity: tuple[int, int], settings: str, checkpoint: bytes
    ) -> None:
        """Puts a node into a slot. `identity` is its id and the node count."""
        if not self.slots:
            self.program.caches.reset()
        self._configure(settings)
        self.slots[slot] = self._create(*identity, checkpoint)

    def repeat(self, slot: int, history: bytes) -> None:
        """Runs events whose effects the simulator knows already."""
        live = self.slots[slot]
        live.origin = None
        self._configure(live.settings)
        stream = io.BytesIO(history)
        with self.output.muted():
            while stream.tell() < len(history):
                self._run(live, marshal.load(stream))
                live.settle(vars(live.node))

    def release(self, slots: list[int]) -> None:
        for slot in slots:
            self.slots.pop(slot, None)

    def handle(self, batch: list[tuple[int, Event]], is_sequence: bool) -> None:
        """Runs events. A sequence ends before the first that an earlier one may have changed."""
        limit = math.inf
        output = self.output
        self.is_hurried = False
        for slot, event in batch:
            if is_sequence and event[1] >= limit:
                return
            live = self.slots[slot]
            shown = live.shown
            if live.settings != self._settings:
                self._configure(live.settings)
            is_last = event[0] == STOP
            if is_last:
                self._stop(live, event)
            elif live.origin is None:
                self._run(live, event)
            else:
                self._run_and_check(live, live.origin, event)

            fields = live.node.__dict__
            checkpoint = b""
            if (live.event_count >= live.due or len(fields) > live.field_count) and not is_last:
                checkpoint = live.checkpoint()
                live.plan(checkpoint)
            else:
                live.settle(fields)

            rest = None
            if checkpoint or live.has_new_appearance or output.is_used:
                appearance = live.appearance() if live.has_new_appearance else None
                rest = (appearance, output.take() if output.is_used else (), checkpoint)
            context = live.context
            self.effects.append((context.sends, context.timers, context.records, rest))
            if is_sequence and context.timers:
                limit = min(limit, event[1] + min(context.timers)[0])
            # Freeing them with the reply is faster, since they are still in the processor's cache.
            del context.sends, context.timers, context.records
            if self.is_hurried or (is_sequence and rest and live.shown[1] != shown[1]):
                return

    def _configure(self, settings: str) -> None:
        if settings != self._settings:
            if self.latest:
                _checks.refuse(self.program.shared.problem())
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

    def _run(self, live: Slot, event: Event) -> None:
        self.latest = live
        self.running = event
        context = live.context
        kind, microseconds, seed, context.value_limit, held, connections, details = event
        if held:
            context.held.update(held)
        if connections:
            bounds, disconnected, value_size = connections
            context.connect(tuple(map(range, bounds[::2], bounds[1::2])), disconnected, value_size)
        context.begin(microseconds, seed)
        if self.program.seed_numpy:
            self.program.seed_numpy(seed % 2**32)

        if kind == MESSAGE:
            handler, sender, new, values, about, numbers, text = details
            live.deliver(handler, received(sender, values, about, numbers, text), new)
        elif kind == VALUES:
            sender, new = details
            for value in new:
                live.node.on_value(value, sender)
        elif kind == TIMER:
            handler, key = details
            live.fire(handler, key)
        elif kind == START:
            live.start()
        elif self.program.stops:
            live.node.on_stop()
        live.end_event()
        self.running = None

    def _stop(self, live: Slot, event: Event) -> None:
        """Runs the last event. It is never repeated, because it may close a file."""
        self._run(live, event)
        if live.context.sends or live.context.timers:
            warn("the run is over, so messages and timers of on_stop are dropped")
        _checks.refuse(self.program.shared.problem(is_thorough=live.context.id == 0))
        self.program.caches.check()

    def _run_and_check(self, live: Slot, origin: bytes, event: Event) -> None:
        """Runs the event that follows the checkpoint `origin`, and looks for mistakes."""
        # A handler may change the lists of its message.
        untouched = marshal.dumps(event, 2)
        live.origin = GENERATOR.given_seed = None
        self._run(live, event)
        _checks.refuse(self.program.shared.problem())
        self.program.caches.check()
        _checks.check_seed(is_start=event[0] == START)
        if event[0] == START:
            _checks.check_settings(json.loads(self._settings), live, self.program.outline)

        def run_again() -> Slot:
            context = live.context
            twin = self._create(context.id, context.node_count, origin)
            with self.output.muted():
                self._run(twin, marshal.loads(untouched))
            self.latest = live
            return twin

        if not self.program.outline.uses_database:
            _checks.check_repeatability(live, run_again, state_size=len(origin))
