"""Mistakes in a protocol file."""

from __future__ import annotations

from collections.abc import Callable
from types import CodeType

#: The receivers of warnings. A unit test has none.
WARNING_HANDLERS: list[Callable[[str], None]] = []


class ProtocolError(Exception):
    """A mistake in a protocol. The text says what would be right."""


class DefinitionError(ProtocolError):
    """A mistake in the definition of a function, which is not running."""

    def __init__(self, text: str, code: CodeType) -> None:
        super().__init__(text)
        self.code = code


def warn(text: str) -> None:
    """Reports a likely mistake that does not end the run."""
    for handler in WARNING_HANDLERS:
        handler(text)


def is_typo(word: str, intended: str) -> bool:
    """Returns true if the words differ in case, by one letter, or by the order of two letters."""
    word, intended = word.lower(), intended.lower()
    if len(word) < 3 or len(word) == len(intended) and sorted(word) == sorted(intended):
        return sorted(word) == sorted(intended)
    short, long = sorted((word, intended), key=len)
    return any(long[:place] + long[place + 1 :] == short for place in range(len(long)))
