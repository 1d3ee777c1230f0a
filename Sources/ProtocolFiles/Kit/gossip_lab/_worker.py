"""The process that runs the nodes of a protocol file for the simulator.

The first request names the file. After a failure, the process ends.
"""

from __future__ import annotations

import gc
import json
import os
import signal
import sys
import time
from types import FrameType
from typing import Any, BinaryIO, NoReturn

from . import _frames
from ._errors import DefinitionError, ProtocolError, is_typo
from ._fields import field_texts
from ._host import Host
from ._node import Node
from ._output import Output, printable
from ._program import Program
from ._sources import Sources

_NO_DEBUGGER = (
    "a handler has no terminal for a debugger or for input: use print, or debug one node in a "
    "test with gossip_lab.testing.Driver"
)


class Worker:
    """Answers the requests of the simulator."""

    def __init__(self, requests: BinaryIO, replies: int) -> None:
        self.requests, self.replies = requests, replies
        self.output = Output()
        #: None while the file loads.
        self.host: Host | None = None
        # The watchdog's readings of the processor time, all during the same request.
        self.readings: list[float] = []
        self.watched: _frames.Event | None = None
        self.is_watching = self.is_waiting = False
        signal.signal(signal.SIGALRM, self.watch)
        self.real_sleep = time.sleep
        vars(time)["sleep"] = self.sleep
        sys.breakpointhook = self.refuse_debugger

    @property
    def node(self) -> Node | None:
        """The node of the latest event."""
        return self.host.latest.node if self.host and self.host.latest else None

    def sleep(self, seconds: float) -> None:
        """Replaces `time.sleep`, which in a handler would only slow the simulation down."""
        if self.node is not None:
            raise ProtocolError(
                "time stands still while a handler runs: wait with self.after(seconds, name)"
            )
        self.real_sleep(seconds)

    def refuse_debugger(self, *arguments: Any, **options: Any) -> NoReturn:
        raise ProtocolError(_NO_DEBUGGER)

    def serve(self) -> NoReturn:
        _, seed, path, texts = _frames.read(self.requests) or os._exit(0)
        self.sources = Sources(path, json.loads(texts))
        try:
            self.set_watchdog(True)
            program = Program(path, self.sources, seed)
            self.host = Host(program, self.output)
            self.reply(program.description())
            # Events make little cyclic garbage, and a collection visits the state of all nodes.
            gc.set_threshold(20_000)
            self.answer_requests(self.host)
        except BaseException as error:
            self.fail(*self.explain(error))

    def answer_requests(self, host: Host) -> NoReturn:
        while True:
            self.is_waiting = True
            request = _frames.read(self.requests) or os._exit(0)
            self.is_waiting = False
            if not self.is_watching:
                self.set_watchdog(True)
            kind = request[0]
            if kind == _frames.BATCH:
                host.handle(request[1], request[2])
                self.write(_frames.reply("", host.effects))
                host.effects = []
            elif kind == _frames.RESTORE:
                host.restore(*request[1:])
            elif kind == _frames.REPEAT:
                host.repeat(*request[1:])
            elif kind == _frames.RELEASE:
                host.release(*request[1:])
            elif kind == _frames.FIELDS:
                self.reply(field_texts(host.slots[request[1]].node))
            else:
                self.write(_frames.reply("", []))

    def reply(self, content: Any) -> None:
        """Sends JSON, with the effects of any events before a failure."""
        text = printable(json.dumps(content, ensure_ascii=False))
        self.write(_frames.reply(text, self.host.effects if self.host else []))

    def write(self, frame: bytes) -> None:
        while frame:
            frame = frame[os.write(self.replies, frame) :]

    def set_watchdog(self, is_on: bool) -> None:
        self.is_watching = is_on
        signal.setitimer(signal.ITIMER_REAL, is_on * 0.5, 0.5)

    def watch(self, number: int, frame: FrameType | None) -> None:
        """Ends code that computes for too long, or sleeps. A busy machine causes neither.

        The timer runs on between events, since setting it for each would take two system calls.
        """
        if self.is_waiting:
            self.set_watchdog(False)
        elif self.host:
            self.host.is_hurried = True
        if self.host and (self.host.running is None or self.host.running is not self.watched):
            self.watched = self.host.running
            self.readings.clear()
        self.readings.append(time.process_time())
        used, passed = self.readings[-1] - self.readings[0], len(self.readings) * 0.5
        # The end of a run may take as long as loading, for example to draw a chart.
        is_brief = self.watched is not None and self.watched[0] != _frames.STOP
        most_used, most_passed = (1, 4) if is_brief else (10, 30)
        if used < most_used and (passed < most_passed or used > passed * 0.02):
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
        if type(error).__name__ == "BdbQuit" or "EOF when reading a line" in str(error):
            return _NO_DEBUGGER, places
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
        # The text of a field may take for ever, too.
        signal.setitimer(signal.ITIMER_REAL, 5)
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        try:
            own = [place for place in places if place[0] in self.sources.texts]
            file, line = own[-1] if own else ("", 0)
            failure = {
                "failure": problem,
                "file": file,
                "line": line,
                "source": self.sources.line(file, line),
                "fields": [] if self.node is None else field_texts(self.node),
                "printed": self.output.take(),
            }
            self.reply(failure)
        finally:
            os._exit(1)
