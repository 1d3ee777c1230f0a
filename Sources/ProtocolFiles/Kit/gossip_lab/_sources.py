"""The texts of a protocol file and of the user's files that it imports."""

from __future__ import annotations

import hashlib
import importlib.machinery
import importlib.util
import os
import sys
from collections.abc import Callable, Iterable
from types import ModuleType
from typing import Any

_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep


class Sources:
    """An importer for the user's files, which keeps their texts.

    Every process of a run gets these texts, so a file that changes meanwhile cannot affect it.
    """

    def __init__(self, path: str, texts: dict[str, str]) -> None:
        self.folder = os.path.dirname(path)
        self.texts = texts
        #: The modules below the folder of the main file. Others are libraries.
        self.modules: list[ModuleType] = []
        #: The functions that get a library as soon as it is imported, by its name.
        self.import_hooks: dict[str, Callable[[ModuleType], None]] = {}

    @property
    def hash(self) -> str:
        return _hash(self.texts.values())

    def find_spec(self, name: str, path: Any, target: Any = None) -> Any:
        found = importlib.machinery.PathFinder.find_spec(name, path)
        if found is None:
            # Only now, so that queue.py beside the file does not replace Python's queue.
            return self.find_beside(name)
        file = found.origin or ""
        is_installed = file.startswith(_STANDARD_LIBRARY) or f"-packages{os.sep}" in file
        if file.endswith(".py") and not is_installed and os.path.isfile(file):
            vars(found)["loader"] = self
        elif name in self.import_hooks:
            _call_after_import(found.loader, self.import_hooks.pop(name))
        return found

    def find_beside(self, name: str) -> Any:
        stem = os.path.join(self.folder, *name.split("."))
        for file in stem + ".py", os.path.join(stem, "__init__.py"):
            if file in self.texts or os.path.isfile(file):
                return self.spec(name, file, is_package=file != stem + ".py")
        if os.path.isdir(stem) and any(file.endswith(".py") for file in os.listdir(stem)):
            return importlib.machinery.ModuleSpec(name, None, is_package=True)
        return None

    def spec(self, name: str, file: str, is_package: bool = False) -> Any:
        loader: Any = self
        return importlib.machinery.ModuleSpec(name, loader, origin=file, is_package=is_package)

    def create_module(self, spec: Any) -> None:
        return None

    def exec_module(self, module: Any) -> None:
        module.__file__ = file = module.__spec__.origin
        if file not in self.texts:
            with open(file, "rb") as stream:
                self.texts[file] = importlib.util.decode_source(stream.read())
        if not os.path.relpath(file, self.folder or ".").startswith(".."):
            self.modules.append(module)
        exec(compile(self.texts[file], file, "exec", dont_inherit=True), vars(module))

    def run(self, path: str) -> ModuleType:
        """Runs the main file. Its name is left to any module that Python itself has."""
        name = os.path.splitext(os.path.basename(path))[0]
        if not name.isidentifier() or name in sys.modules or importlib.util.find_spec(name):
            name = "__protocol__"
        sys.meta_path.insert(sys.meta_path.index(importlib.machinery.PathFinder), self)
        sys.modules[name] = module = importlib.util.module_from_spec(self.spec(name, path))
        self.exec_module(module)
        return module

    def line(self, file: str, number: int) -> str:
        lines = self.texts.get(file, "").split("\n")
        return lines[number - 1].strip() if 0 < number <= len(lines) else ""


def _hash(texts: Iterable[str]) -> str:
    return hashlib.sha256("\0".join(texts).encode()).hexdigest()[:16]


def _call_after_import(loader: Any, hook: Callable[[ModuleType], None]) -> None:
    execute = loader.exec_module

    def exec_module(module: ModuleType) -> None:
        execute(module)
        hook(module)

    loader.exec_module = exec_module
