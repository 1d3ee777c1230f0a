"""Steps and tests have time limits, and neither a time-out nor a signal leaves a process behind."""

import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys

import pytest

from programs import ROOT

# Hangs with a child in another session, and both ignore signals. They hold the FIFO `alive` open.
HANG = (
    f"trap '' INT TERM HUP; exec 9>\"$ALIVE\"; '{sys.executable}' -c "
    "'import os, signal; os.setsid(); os.write(9, b\"!\"); signal.pause()'; exit 1")


@pytest.fixture
def alive(folder, monkeypatch):
    """The read end of a FIFO, which reaches its end once all processes of HANG have ended."""
    os.mkfifo("alive")
    monkeypatch.setenv("ALIVE", f"{folder}/alive")
    with subprocess.Popen(["cat", "alive"], stdout=subprocess.PIPE, bufsize=0) as reader:
        yield reader.stdout
        reader.kill()


def python(*arguments, **environment):
    return subprocess.run(
        [sys.executable, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
        env=os.environ | environment)


def test_a_step_that_hangs_is_named_and_ended(alive):
    ended = python(ROOT / "scripts/time_limit.py", "the step", "1.5", "sh", "-c", HANG)
    assert ended.returncode == 124
    assert "the step exceeded its time limit of 1.5 s" in ended.stdout
    assert alive.read() in (b"", b"!")


def test_a_step_keeps_its_exit_status():
    ended = python(ROOT / "scripts/time_limit.py", "the step", "300", "sh", "-c", "exit 3")
    assert (ended.returncode, ended.stdout) == (3, "")


def test_a_python_test_that_hangs_is_named_and_ended(project, alive):
    os.mkdir("Tests")
    for name in ("conftest.py", "programs.py", "terminal_session.py"):
        shutil.copy(ROOT / "Tests" / name, "Tests")
    pathlib.Path("Tests/test_hang.py").write_text(
        f"import subprocess\ndef test_hangs(): subprocess.run({HANG!r}, shell=True)\n")
    ended = python("-m", "pytest", "--numprocesses=1", GOSSIP_TEST_TIME_LIMIT="1.5")
    assert ended.returncode == 1
    assert "test_hang.py::test_hangs exceeded its time limit of 1.5 s" in ended.stdout
    assert alive.read() in (b"", b"!")


def events(started, ended):
    """Returns an event stream of Swift Testing, with the fields that the script reads."""
    def identifier(name):
        return f"Tests.Suite/{name}()/File.swift:1:2"
    payloads = [{"kind": "function", "id": identifier(name)} for name in started]
    payloads += [{"kind": "testStarted", "testID": "Tests.Suite"}]
    payloads += [{"kind": "testStarted", "testID": identifier(name)} for name in started]
    payloads += [{"kind": "testEnded", "testID": identifier(name)} for name in ended]
    return "".join(
        json.dumps({"payload": {**payload, "instant": {"absolute": second}}}) + "\n"
        for second, payload in enumerate(payloads))


@pytest.mark.parametrize("finished", [["quick", "waits"], ["quick"]], ids=["alone", "among others"])
def test_a_swift_test_that_blocks_is_named(stand_in, finished):
    pathlib.Path("parallel").write_text(events(["quick", "waits", "blocks"], finished))
    pathlib.Path("serial").write_text(events(["waits", "blocks"], ["waits"]))
    stand_in("swift", """
        case "$*" in *--no-parallel*) events=serial ;; *) events=parallel ;; esac
        while [ "$1" != --event-stream-output-path ]; do shift; done
        cat "$events" >"$2"; exec sleep 1000""")
    ended = python(
        ROOT / "scripts/limit_swift_tests.py", "swift", "test", GOSSIP_TEST_TIME_LIMIT="1.5")
    assert ended.returncode == 124
    assert ended.stdout.splitlines()[-1] == (
        "error: Tests.Suite/blocks()/File.swift:1:2 exceeded its time limit of 1.5 s")


def run_in_batches(stand_in, batch):
    """Runs a program with two suites of one test each. `batch` is what it does with a filter."""
    pathlib.Path("events").write_text(events(["slow"], ["slow"]))
    stand_in("tests", f"""
        [ "$1" != --list-tests ] || exec printf '%s\\n' 'Tests.Suite/slow()' 'Tests.Other/fast()'
        echo "$1 $2 $3" >>calls
        case $3 in *Suite*) cat events >"$5" ;; esac
        {batch}""")
    return python(ROOT / "scripts/time_swift_tests.py", "tests")


def test_each_suite_runs_once_and_its_tests_are_timed(stand_in):
    ended = run_in_batches(stand_in, "echo Test run with 1 test")
    assert ended.returncode == 0 and "1.00s call     Tests.Suite/slow()\n" in ended.stdout
    assert sorted(pathlib.Path("calls").read_text().splitlines()) == [
        rf"--no-parallel --filter ^(Tests\.{suite})/" for suite in ("Other", "Suite")]


@pytest.mark.parametrize("batch, message", [
    ("echo Test run with 1 test; case $3 in *Other*) echo an issue; exit 1 ;; esac", "an issue"),
    ("echo Test run with 0 tests", "lists 2 tests, but 0 have run"),
], ids=["a failure", "a test that did not run"])
def test_one_bad_batch_fails_the_run(stand_in, batch, message):
    ended = run_in_batches(stand_in, batch)
    assert ended.returncode == 1 and message in ended.stdout


@pytest.mark.parametrize("script, number", [
    ("scripts/run", signal.SIGINT), ("scripts/run", signal.SIGTERM), ("scripts/lab", signal.SIGHUP),
    ("scripts/package", signal.SIGTERM), ("scripts/install", signal.SIGINT),
    ("scripts/test", signal.SIGHUP), (".ci/run", signal.SIGTERM),
])
def test_a_signal_ends_a_script_and_its_children(project, stand_in, alive, script, number):
    stand_in("swift", HANG)
    with subprocess.Popen([script], stdin=subprocess.DEVNULL) as process:
        assert alive.read(1) == b"!"
        process.send_signal(number)
        assert process.wait() == -number
    assert alive.read() == b""
