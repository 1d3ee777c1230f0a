"""The checks on a sample of a node's events.

Running every event twice would halve the speed, and most mistakes show in the first events.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ._errors import ProtocolError, warn
from ._events import LiveNode
from ._fields import fields_of
from ._outline import Outline
from ._random import GENERATOR
from ._sets import unstable_order

# The largest state that is compared after a repeated event, in bytes.
_COMPARED_BYTES = 4_096


def refuse(problem: str | None) -> None:
    """Ends the run if there is a problem."""
    if problem:
        raise ProtocolError(problem)


def check_seed(is_start: bool) -> None:
    """Warns if the latest event has seeded a global generator, apparently for later events."""
    if GENERATOR.given_seed is not None and (is_start or GENERATOR.given_seed == GENERATOR.state):
        warn(
            "seed() lasts only until its handler returns, because each event has a seed of its "
            "own: keep a generator in a field, as in self.coin = random.Random(7)"
        )


def check_settings(settings: dict[str, Any], live: LiveNode, outline: Outline) -> None:
    """Ends the run if a field has replaced one of the given settings, and ignores its value."""
    fields = fields_of(live.node)
    for name, value in settings.items():
        if not _are_equal(fields.get(name, value), value) and not outline.only_adjusts(name):
            raise ProtocolError(
                f"the field self.{name} hides the setting {name}={value}: "
                "remove the assignment, or give the field another name"
            )


def check_repeatability(live: LiveNode, run_again: Callable[[], LiveNode], state_size: int) -> None:
    """Compares the node with a twin that has run its latest event again."""
    twin = run_again()
    subject = "results" if _results(twin) != _results(live) else None
    unstable = _unstable_sets(live)
    if not subject and not unstable and state_size <= _COMPARED_BYTES:
        # Merely looking at an object can change its pickle, as it does for a functools.partial.
        # So a difference counts only if two twins have it, at which nothing has looked.
        subject = _differing_field(live, twin) and _differing_field(twin, run_again())

    if subject:
        advice = next(iter(unstable), None) or (
            "keep all state in fields of self, take the time from self.now, and seed other "
            "generators with self.random.getrandbits(64)"
        )
        refuse(
            f"the same event had different {subject} in two tries, so a run could not be "
            f"repeated or rewound: {advice}"
        )
    for warning in unstable:
        warn(warning)


def _unstable_sets(live: LiveNode) -> list[str]:
    return [
        f"self.{name} holds a set whose order differs between runs, because {reason}: "
        "sort it before you use its order"
        for name, value in fields_of(live.node).items()
        if (reason := unstable_order(value))
    ]


def _results(live: LiveNode) -> str:
    # As text, because a NaN differs from itself.
    context = live.context
    sends = [(peer, *send[1:]) for send in context.sends for peer in send[0]]
    return repr([sends, context.timers, context.records, live.appearance()])


def _differing_field(live: LiveNode, twin: LiveNode) -> str | None:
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
    except Exception:
        # An array has no single truth value, and a cycle has no end. Their pickles decide.
        return False
