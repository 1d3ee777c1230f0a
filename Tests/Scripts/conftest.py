"""What the tests of the scripts share: a copy of them, and a stand-in for Swift."""

import os
import pathlib
import shutil
import subprocess
import sys

import pytest

from programs import ROOT


@pytest.fixture
def project(folder):
    """A project without sources that has the scripts and their configuration."""
    for name in ("scripts", ".ci"):
        shutil.copytree(ROOT / name, name, ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("ruff.toml", "Package.swift"):
        shutil.copy(ROOT / name, name)
    os.mkdir("Sources")
    return folder


@pytest.fixture
def stand_in(folder, monkeypatch):
    """Puts a shell script into PATH under the name of a program."""
    os.mkdir("bin")
    monkeypatch.setenv("PATH", f"{folder}/bin:{os.environ['PATH']}")

    def stand_in(name, commands):
        path = pathlib.Path("bin", name)
        path.write_text(f"#!/bin/sh\n{commands}\n")
        path.chmod(0o755)
    return stand_in


class Machine:
    """A Linux whose PATH has only basic commands and stand-ins, which log their calls."""

    BASICS = (
        "awk basename bash cat cp cut dirname env find grep head ln mkdir mktemp mv rm sed sleep "
        "sort tail touch tr true" + (" ps" if sys.platform == "darwin" else ""))

    def __init__(self, folder, stand_in):
        self.folder = folder
        self.stand_in = stand_in
        for name in self.BASICS.split():
            os.symlink(shutil.which(name), f"bin/{name}")
        self.add("uname", 'case "$1" in -sm) echo Linux x86_64 ;; *) echo Linux ;; esac')
        self.add("id", "echo 1000")
        self.add("swiftc", f"""echo '"runtimeResourcePath": "{folder}/usr/lib/swift"'""")
        os.makedirs("usr/lib/swift/linux/Testing.swiftmodule")
        self.add("git")
        self.add("clang")
        self.add_swift()

    def add(self, name, commands=""):
        self.stand_in(name, f'echo "{name} $*" >>{self.folder}/calls\n{commands}')

    def add_swift(self, cases="", version="6.3"):
        """Adds a Swift that succeeds. `cases` are branches of a `case` over its arguments."""
        self.add("swift", f"""case "$*" in
            {cases}
            --version) echo 'Swift version {version}' ;;
            *--show-bin-path) echo {self.folder}/bin ;;
            test*) echo 'Test run with 7 tests passed' ;;
            esac""")

    def add_python(self, minor=12, has_venv=True, pip="true"):
        """Adds a Python that claims a version, and only pretends to run modules."""
        setup = f"import sys; sys.version_info = (3, {minor}); "
        setup += f"sys.modules['ensurepip'] = sys.modules['venv'] = {'sys' if has_venv else None}"
        self.add("ruff")
        self.add("python3", f"""case "$*" in
            '-c import pip') ;;
            -c*) exec '{sys.executable}' -c "{setup}; $2" ;;
            '-m venv'*) mkdir -p "$4/bin"; cp bin/python3 bin/ruff "$4/bin" ;;
            '-m pip'*) {pip} ;;
            -m*) ;;
            *) exec '{sys.executable}' "$@" ;;
            esac""")

    def run(self, *command, status=0, **environment):
        """Returns all that a command prints, after checking its exit status."""
        ended = subprocess.run(
            command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, env={"PATH": f"{self.folder}/bin", **environment})
        assert ended.returncode == status, ended.stdout
        return ended.stdout

    def calls(self, prefix):
        lines = pathlib.Path("calls").read_text().splitlines()
        return [line for line in lines if line.startswith(prefix)]


@pytest.fixture
def machine(project, stand_in):
    """A machine with only Swift, git and ncurses, and a user without root."""
    os.makedirs("Tests/EngineTests")
    return Machine(project, stand_in)
