"""The lines that a protocol prints, and the files that it writes."""

from __future__ import annotations

import builtins
import contextlib
import io
import os
import sys
import weakref
from collections.abc import Iterator
from typing import Any

from ._errors import WARNING_HANDLERS

_MAX_CHARACTERS = 20_000


class Output(io.StringIO):
    """Takes the place of standard output, standard error and `open`."""

    def __init__(self) -> None:
        super().__init__()
        #: False as long as there is nothing to take or to flush.
        self.is_used = False
        self._is_muted = False
        self._files: weakref.WeakSet[Any] = weakref.WeakSet()
        self._warnings: set[str] = set()
        WARNING_HANDLERS.append(self._warn)
        self._real_open = io.open
        sys.stdout = sys.stderr = self
        vars(builtins)["open"] = vars(io)["open"] = self._open

    def write(self, text: str) -> int:
        room = _MAX_CHARACTERS - self.tell()
        if room >= 0 and not self._is_muted:
            self.is_used = True
            super().write(text[:room])
            if len(text) > room:
                super().write(f"\n(an event prints at most {_MAX_CHARACTERS:,} characters)")
        return len(text)

    def _warn(self, text: str) -> None:
        """Prints a warning, unless it has been printed before."""
        if text not in self._warnings and not self._is_muted:
            self._warnings.add(text)
            self.write(f"Warning: {text}.\n")

    def take(self) -> list[str]:
        """Flushes the files, and returns the lines that were printed since the last call."""
        self.is_used = bool(self._flush())
        lines = printable(self.getvalue()).splitlines()
        self.seek(0)
        self.truncate()
        return lines

    @contextlib.contextmanager
    def muted(self) -> Iterator[None]:
        """Discards all output, for events that have run before."""
        saved = [(file, file.fileno(), os.dup(file.fileno())) for file in self._flush()]
        for _, descriptor, _ in saved:
            # The process's own standard output is the null device.
            os.dup2(1, descriptor)
        self._is_muted = True
        try:
            with _without_new_log_handlers():
                yield
        finally:
            self._is_muted = False
            self._flush()
            for file, descriptor, copy in reversed(saved):
                if not file.closed:
                    os.dup2(copy, descriptor)
                os.close(copy)

    def _flush(self) -> list[Any]:
        files = [file for file in self._files if not file.closed] if self._files else []
        for file in files:
            file.flush()
        return files

    def _open(self, file: Any, mode: str = "r", *arguments: Any, **options: Any) -> Any:
        if "r" in mode or isinstance(file, int) or "opener" in options:
            return self._real_open(file, mode, *arguments, **options)
        if self._is_muted:
            return self._real_open(os.devnull, mode.replace("x", "w"), *arguments, **options)
        stream = self._real_open(file, mode, *arguments, **options)
        self._files.add(stream)
        self.is_used = True
        return stream


@contextlib.contextmanager
def _without_new_log_handlers() -> Iterator[None]:
    """Keeps a logger from getting the same handler again, which would print each line twice."""
    logger_class = getattr(sys.modules.get("logging"), "Logger", None)
    if logger_class is None:
        yield
        return
    add_handler = logger_class.addHandler

    def add_first_handler(logger: Any, handler: Any) -> None:
        if not logger.handlers:
            add_handler(logger, handler)

    logger_class.addHandler = add_first_handler
    try:
        yield
    finally:
        logger_class.addHandler = add_handler


def printable(text: str) -> str:
    """Returns the text without lone surrogates, which are not valid in a reply."""
    return text.encode(errors="replace").decode()
