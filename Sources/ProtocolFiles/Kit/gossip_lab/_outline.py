"""The facts about a protocol that its text shows."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable

_NUMPY_RANDOM = (
    r"(?m)^[^#\n]*\b((np|numpy)\.random(\.| import | as )(?!default_rng)[a-z]"
    r"|from numpy import .*\brandom\b)"
)
_GENERATORS = ("Random", "RandomState", "default_rng")
# The names through which a handler may change something outside its node.
_SIDE_EFFECTS = r"open|write\w*|save\w*|to_csv|logging|sqlite3|(lru_)?cache|subprocess|socket"


class Outline:
    """The names, calls and assignments in the user's files."""

    def __init__(self, texts: Iterable[str]) -> None:
        texts = list(texts)
        trees = [tree for text in texts for tree in ast.walk(ast.parse(text))]
        self._calls = [tree for tree in trees if isinstance(tree, ast.Call)]
        self._assignments = [tree for tree in trees if isinstance(tree, ast.Assign)]
        self._attribute_writes = [
            (target.attr, tree)
            for tree in trees
            if isinstance(tree, (ast.Assign, ast.AnnAssign, ast.AugAssign))
            for target in ast.walk(tree)
            if isinstance(target, ast.Attribute) and isinstance(target.ctx, ast.Store)
        ]
        self._names = set(map(_name, trees))
        self._after_count = sum(getattr(tree, "attr", "") == "after" for tree in trees)
        #: True if the code names numpy's global generator.
        self.names_numpy_random = "numpy" in "".join(texts) and any(
            re.search(_NUMPY_RANDOM, text) for text in texts
        )
        #: True if the order of events at different nodes may matter, as it does for a log file.
        self.has_side_effects = any(re.fullmatch(_SIDE_EFFECTS, name) for name in self._names)
        #: True if the code may write to a database, which cannot be muted as a file can.
        self.uses_database = "sqlite3" in self._names
        # With getattr, a name is a text.
        words = self._names | {str(tree.value) for tree in trees if isinstance(tree, ast.Constant)}
        #: True if the code may read the neighbours that the topology gives a node.
        self.reads_neighbors = "neighbors" in words
        #: True if the code may set a timer.
        self.sets_timers = "after" in words

    def literals(self, *methods: str) -> list[str]:
        """Returns the literal texts among the first two arguments in calls of these methods."""
        texts = {
            argument.value
            for call in self._calls_of(methods)
            for argument in call.args[:2]
            if isinstance(argument, ast.Constant) and isinstance(argument.value, str)
        }
        return sorted(texts)

    def computed_timer_names(self) -> set[str]:
        """Returns the variables that name timers, and "" for any other such expression."""
        arguments: list[ast.expr] = []
        for call in self._calls_of(["after"]):
            named = [word.value for word in call.keywords if word.arg == "name"]
            arguments += named or call.args[:2][-1:]
        names = {_name(name) for name in arguments if not isinstance(name, ast.Constant)}
        has_alias = self._after_count > len(arguments)
        return names | {""} if has_alias else names

    def field_set_to(self, variable: str) -> str | None:
        """Returns the name of a field to which the code assigns `variable` itself."""
        for assignment in self._assignments:
            target = assignment.targets[0]
            is_field = isinstance(target, ast.Attribute) and _name(target.value) == "self"
            if is_field and _name(assignment.value) == variable:
                return _name(target)
        return None

    def unseeded_generator(self) -> str | None:
        """Returns the name of a generator that the code creates, and never seeds."""
        if self._names & {"seed", "setstate", "set_state"}:
            return None
        bare_calls = (_name(call.func) for call in self._calls if not call.args + call.keywords)
        return next((name for name in bare_calls if name in _GENERATORS), None)

    def only_adjusts(self, attribute: str) -> bool:
        """Returns true if each assignment to the attribute uses its value: `self.wait *= 2`."""
        writes = [tree for name, tree in self._attribute_writes if name == attribute]
        return bool(writes) and all(
            isinstance(tree, ast.AugAssign)
            or (tree.value is not None and attribute in map(_name, ast.walk(tree.value)))
            for tree in writes
        )

    def _calls_of(self, methods: Iterable[str]) -> list[ast.Call]:
        return [call for call in self._calls if getattr(call.func, "attr", "") in methods]


def _name(tree: ast.AST) -> str:
    """Returns the name of a variable, an attribute or an import; "" for anything else."""
    if isinstance(tree, ast.Name):
        return tree.id
    if isinstance(tree, ast.Attribute):
        return tree.attr
    if isinstance(tree, ast.ImportFrom):
        return tree.module or ""
    return tree.name if isinstance(tree, ast.alias) else ""
