"""The process that runs the nodes of a protocol file for the simulator.

A request and a reply are each a frame: two lengths of four bytes, JSON, and a node's state.
The first request names the file. After a failure, the process ends.
"""

from __future__ import annotations

import io
import json
import os
import pickle
import signal
import struct
import sys
import time
from types import FrameType
from typing import Any, BinaryIO, NoReturn

from . import _events
from ._context import Context, ProtocolError, decode_numbers, encode_numbers, is_typo
from ._node import Node
from ._program import DefinitionError, Program, Sources

LENGTHS = struct.Struct("<II")
_EMPTY, _NULL = LENGTHS.pack(0, 0), LENGTHS.pack(4, 0) + b"null"
_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
_decode = json.JSONDecoder().raw_decode


class Printed(io.StringIO):
    """The output of one event, up to a limit."""

    def write(self, text: str) -> int:
        if self.tell() < 20_000:
            super().write(text[:20_000])
        return len(text)

    def take(self) -> list[str]:
        if not self.tell():
            return []
        lines = _printable(self.getvalue()).splitlines()
        self.seek(0)
        self.truncate()
        return lines


class Worker:
    """Answers the requests on a socket."""

    def __init__(self, requests: BinaryIO) -> None:
        self.requests = requests
        self.printed = sys.stdout = sys.stderr = Printed()
        self.node: Node | None = None
        # The watchdog's limits in seconds of processor time and of real time, and its readings.
        self.patience = (10, 30)
        self.readings: list[float] = []
        signal.signal(signal.SIGALRM, self.watch)
        self.real_sleep = time.sleep
        vars(time)["sleep"] = self.sleep

    def sleep(self, seconds: float) -> None:
        """Replaces `time.sleep`, which in a handler would only slow the simulation down."""
        if self.node is not None:
            raise ProtocolError(
                "time stands still while a handler runs: wait with self.after(seconds, name)"
            )
        self.real_sleep(seconds)

    def serve(self) -> NoReturn:
        (path, texts), _ = self.receive()
        self.sources = Sources(path, texts)
        try:
            self.set_watchdog(True)
            self.program = Program(path, self.sources)
            self.reply(self.program.description())
            self.patience = (1, 4)
            while True:
                request, state = self.receive()
                self.set_watchdog(True)
                self.reply(*self.answer(request, state))
        except BaseException as error:
            self.fail(*self.explain(error))

    def receive(self) -> tuple[Any, bytes]:
        # An empty frame is echoed, so that a benchmark can time the socket alone.
        while (lengths := self.requests.read(LENGTHS.size)) == _EMPTY:
            os.write(self.requests.fileno(), _NULL)
        if len(lengths) < LENGTHS.size:
            os._exit(0)
        text_length, state_length = LENGTHS.unpack(lengths)
        text = self.requests.read(text_length).decode()
        return _decode(text)[0], self.requests.read(state_length)

    def reply(self, content: Any, state: bytes = b"") -> None:
        self.set_watchdog(False)
        text = _encode(content).encode()
        frame = LENGTHS.pack(len(text), len(state)) + text + state
        while frame:
            frame = frame[os.write(self.requests.fileno(), frame) :]

    def answer(self, request: list[Any], state: bytes) -> tuple[Any, bytes]:
        settings, is_repeated, place, event = request
        self.program.configure(settings)
        if event[0] == "fields":
            return _events.fields_of(self.restore(place, state)), b""
        effects, new_state = self.run(place, event, state)
        printed = self.printed.take()
        if is_repeated:
            self.program.check_shared_state()
            again, other_state = self.run(place, event, state)
            self.printed.take()
            if again != effects or not _are_equal(new_state, other_state):
                raise ProtocolError(
                    "the same event had different results in two tries, so a run could not be "
                    "repeated or rewound: keep all state in fields of self, take the time from "
                    "self.now, and random numbers from self.random"
                )
        return [*effects, printed], new_state

    def restore(self, place: list[Any], state: bytes) -> Node:
        id, node_count, microseconds, seed, value_size, neighbors, disconnected = place[:7]
        held_below, held_mask, value_limit = place[7:]
        held = (held_below, int(held_mask, 16))
        context = Context(
            self.program.handlers,
            id,
            node_count,
            microseconds / 1e6,
            seed,
            list(neighbors),
            held,
            value_limit,
            value_size,
            disconnected,
        )
        self.node = _events.restore(self.program.protocol, state, context)
        return self.node

    def run(self, place: list[Any], event: list[Any], state: bytes) -> tuple[list[Any], bytes]:
        node = self.restore(place, state)
        if event[0] == "timer":
            event = ["timer", event[1], pickle.loads(bytes.fromhex(event[2]))]
        elif event[0] == "message":
            event = [*event[:4], list(event[4]), list(event[5]), decode_numbers(event[6])]
        try:
            _events.handle(node, event)
        except TypeError:
            if event[0] == "message":
                self.program.check_signature(event[3], "self, message")
            elif event[0] == "timer":
                names = [f"number{place + 1}" for place in range(len(event[2]))]
                self.program.check_signature(event[1], ", ".join(["self", *names]))
            raise
        context = node._context
        sends = [(*s[:4], encode_numbers(s[4])) if s[4] else s for s in context.sends]
        timers = [
            (round(seconds * 1e6), name, _events.stored(arguments, "a timer's argument").hex())
            for seconds, name, arguments in context.timers
        ]
        return [sends, timers, _events.mark_of(node), _events.links_of(node)], _events.store(node)

    def set_watchdog(self, is_on: bool) -> None:
        self.readings.clear()
        signal.setitimer(signal.ITIMER_REAL, is_on * 0.5, 0.5)

    def watch(self, number: int, frame: FrameType | None) -> None:
        """Ends code that computes for too long, or sleeps. A busy machine causes neither."""
        self.readings.append(time.process_time())
        used, passed = self.readings[-1] - self.readings[0], len(self.readings) * 0.5
        if used < self.patience[0] and (passed < self.patience[1] or used > passed * 0.02):
            return
        places: list[tuple[str, int]] = []
        while frame is not None:
            places.insert(0, (frame.f_code.co_filename, frame.f_lineno))
            frame = frame.f_back
        self.fail(
            "the file does not finish loading: it should only define its classes"
            if self.node is None
            else "the handler does not return: time stands still while it runs, "
            "so wait with self.after(seconds, name), not with a loop or sleep()",
            places,
        )

    def explain(self, error: BaseException) -> tuple[str, list[tuple[str, int]]]:
        """Returns an error in words, and the lines that led to it."""
        places = []
        entry = error.__traceback__
        while entry is not None:
            places.append((entry.tb_frame.f_code.co_filename, entry.tb_lineno))
            entry = entry.tb_next
        if isinstance(error, DefinitionError):
            places = [(error.code.co_filename, error.code.co_firstlineno)]
        if isinstance(error, ProtocolError):
            return str(error), places
        text = str(error)
        if isinstance(error, SyntaxError) and error.filename in self.sources.texts:
            text, places = error.msg, [(error.filename, error.lineno or 0)]
        elif isinstance(error, ModuleNotFoundError) and error.name == "gossip_lab.testing":
            return "gossip_lab.testing is for pytest: move the tests to a file of their own", places
        elif isinstance(error, ModuleNotFoundError):
            text += f": install it for {sys.executable}, or activate the environment that has it"
        elif isinstance(error, AttributeError) and self.node is not None:
            if text.startswith(f"'{type(self.node).__name__}' object has no attribute"):
                missing = text.rpartition(" ")[2].strip("'")
                near = [name for name in dir(self.node) if is_typo(missing, name)]
                text += f"; did you mean {near[0]!r}?" if near else ": create the field in on_start"
        return ": ".join(filter(None, [type(error).__name__, text[:1000]])), places

    def fail(self, problem: str, places: list[tuple[str, int]]) -> NoReturn:
        """Reports a failure with the innermost line in the user's files, and ends the process."""
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        try:
            own = [place for place in places if place[0] in self.sources.texts]
            file, line = own[-1] if own else ("", 0)
            failure = {
                "failure": _printable(problem),
                "file": file,
                "line": line,
                "source": self.sources.line(file, line),
                "fields": [] if self.node is None else _events.fields_of(self.node),
                "printed": self.printed.take(),
            }
            self.reply(failure)
        finally:
            os._exit(1)


def _are_equal(state: bytes, other: bytes) -> bool:
    return state == other or bool(state and other and pickle.loads(state) == pickle.loads(other))


def _printable(text: str) -> str:
    """Returns the text without lone surrogates, which are not valid in a reply."""
    return text.encode(errors="replace").decode()
