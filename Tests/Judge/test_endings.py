"""No process outlives a run, however it ends, and the results so far are kept."""

import os
import pathlib
import signal
import subprocess

import pytest

from judge import command, judge, processes, run, unwrapped, wait_until
from programs import LABORATORY, PATIENCE

pytestmark = pytest.mark.skipif(
    not pathlib.Path("/proc/self/environ").exists(), reason="needs /proc")


@pytest.fixture
def running():
    """A long run, whose two nodes have each started a child that left their process group."""
    words = command("broadcast", "--time-limit", "36000", mistake="child")
    with subprocess.Popen(
            words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        wait_until(lambda: len(processes()) >= 4 or process.poll() is not None)
        yield process
        process.kill()


def test_nothing_is_left_after_a_kill(running):
    running.kill()
    running.communicate(timeout=PATIENCE)
    assert running.returncode == -signal.SIGKILL
    wait_until(lambda: not processes())


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_a_run_that_is_ended_has_the_results_so_far(running, number):
    running.send_signal(number)
    output, _ = running.communicate(timeout=PATIENCE)
    assert running.returncode == 130
    assert output.startswith("PARTIAL")
    assert processes() == []
    again = run(LABORATORY, "report", "store/latest").stdout
    # The last line is the path, once through the link and once without it.
    assert output.splitlines()[:-1] == again.splitlines()[:-1]


def test_nothing_is_left_after_a_whole_run():
    assert judge("broadcast", mistake="child").returncode == 0
    assert processes() == []


def test_a_node_that_dies_leaves_no_verdict():
    ended = judge("broadcast", mistake="crash")
    assert ended.returncode == 255
    assert ended.stdout.startswith("NO VERDICT")
    assert "ended with KeyError: 'neighbours'" in unwrapped(ended.stdout)
    assert processes() == []


def test_a_node_that_never_starts_is_named():
    program = pathlib.Path("node")
    program.write_text("#!/no/such/interpreter\n", encoding="utf-8")
    program.chmod(0o755)
    ended = run(LABORATORY, "test", "-w", "echo", "--seed", "5", "--bin", "./node")
    assert ended.returncode == 255
    assert "cannot be run: the program that its first line names does not exist" in ended.stderr


def test_wrong_options_have_a_status_of_their_own():
    ended = run(LABORATORY, "test", "-w", "log", "--seed", "5", "--bin", "/bin/sh")
    assert (ended.returncode, ended.stdout) == (254, "")
    assert "there are echo, unique-ids" in " ".join(ended.stderr.split())


@pytest.mark.parametrize("mistake, status, last", [
    ("none", 0, "Everything looks good! ヽ(‘ー`)ノ"), ("wrong-echo", 1, "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻")])
def test_under_maelstroms_name_it_ends_as_that_does(mistake, status, last):
    os.symlink(LABORATORY, "maelstrom")
    ended = run("./maelstrom", *command("echo", "--time-limit", "1", mistake=mistake)[1:])
    assert ended.returncode == status
    results = pathlib.Path("store/current/results.edn").read_text(encoding="utf-8")
    assert ended.stdout.endswith(f"\n{results}\n\n{last}\n")
