"""Runs gossip-lab, with files in the current folder."""

import pathlib
import resource
import subprocess
import time

from programs import LABORATORY, PATIENCE

# A run near the limit on memory, and too many runs to wait for.
LONG_RUN = ["--time-limit", "80000"]
MANY_RUNS = ["--topology", "grid,heap", "--runs", "100000"]


def run(*words, **settings):
    """Returns the ended process of `gossip-lab` with these words."""
    return subprocess.run(
        [LABORATORY, *words], text=True, timeout=PATIENCE,
        **{"stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | settings)


def output(*words, **settings):
    """Returns the output of a command, which must succeed without a complaint."""
    ended = run(*words, **settings)
    assert (ended.returncode, ended.stderr) == (0, "")
    return ended.stdout


def refusal(*words, says=(), **settings):
    """Returns the error of a command, which must have these parts.

    The command must print nothing else, and change no file.
    """
    before = contents()
    ended = run(*words, **settings)
    assert (ended.returncode, ended.stdout or "") == (2, ""), ended
    for part in says:
        assert part in ended.stderr
    assert contents() == before
    return ended.stderr


def contents():
    """Returns the contents of all files here by path, and None for anything that is no file."""
    return {
        str(path): path.read_bytes() if path.is_file() else None
        for path in pathlib.Path().rglob("*")}


def limit_files(byte_count):
    """Returns a function that keeps a new process from writing longer files, like a full disk."""
    return lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (byte_count, byte_count))


def wait_for_lines(count, process, path):
    """Waits until a running program has written `count` lines into a file."""
    deadline = time.monotonic() + PATIENCE
    path = pathlib.Path(path)
    while not path.exists() or path.read_bytes().count(b"\n") < count:
        assert process.poll() is None, process.communicate()
        assert time.monotonic() < deadline, f"no {count} lines"
        time.sleep(0.01)
