"""What the tests of the laboratory share."""

import contextlib
import os
import shutil
import subprocess
import sys

import pytest

from programs import LABORATORY, PATIENCE


@pytest.fixture
def start(folder):
    """Starts `gossip-lab` in the background. It ends with the test."""
    with contextlib.ExitStack() as endings:
        def start(*words, **settings):
            process = subprocess.Popen(
                [LABORATORY, *words], text=True,
                **{"stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | settings)
            endings.callback(process.communicate)
            endings.callback(process.kill)
            return process
        yield start


@pytest.fixture
def shell(folder):
    """Runs a command that finds `gossip-lab` by its name, and returns the ended process."""
    programs = folder / "bin"

    def shell(command, **settings):
        if not programs.exists():
            programs.mkdir()
            (programs / "gossip-lab").symlink_to(LABORATORY)
        # GNU parallel keeps files in the home.
        environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(folder)}
        return subprocess.run(
            ["bash", "-c", command], env=os.environ | environment, capture_output=True, text=True,
            timeout=PATIENCE, **settings)
    return shell


@pytest.fixture
def small_disk(folder):
    """A disk with room for 8 kilobytes, which only root can mount."""
    if os.geteuid() != 0 or not shutil.which("mount"):
        pytest.skip("only root can mount a small disk")
    disk = folder / "disk"
    disk.mkdir()
    mount = ["mount", "-t", "tmpfs", "-o", "size=8k", "none", disk]
    if subprocess.run(mount, check=False).returncode != 0:
        pytest.skip("this machine lets nobody mount a disk")
    yield disk
    subprocess.run(["umount", disk], check=True)


@pytest.fixture
def python_with_numpy(monkeypatch):
    """Lets protocol files run in the Python of the tests, which has numpy."""
    monkeypatch.setenv("VIRTUAL_ENV", sys.prefix)
