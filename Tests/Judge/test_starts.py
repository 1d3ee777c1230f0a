"""Starting a process is safe from any thread and under any signal."""

import os
import signal
import subprocess
import sys

import pytest

from judge import command, processes, wait_until
from programs import LABORATORY, NODE, PATIENCE, ROOT


@pytest.mark.long
def test_thousands_of_starts_at_once_under_a_storm_of_signals(folder):
    modules = [ROOT / "Sources/Tester/CProcesses", ROOT / "Sources/Tester/CProgramTime"]
    sources = [path for module in modules for path in module.glob("*.[cS]")]
    subprocess.run(
        ["cc", "-w", "-pthread", "-D_GNU_SOURCE=", *(f"-I{module}/include" for module in modules),
         ROOT / "Tests/Judge/programs/starts.c", *sources, "-o", "starts"],
        timeout=PATIENCE, check=True)
    ended = subprocess.run(
        [folder / "starts", "8", "250"], capture_output=True, text=True, timeout=PATIENCE,
        check=False)
    assert ended.stdout == "2000 good starts\n"


def start_nodes(count):
    return subprocess.Popen(
        [LABORATORY, "test", "-w", "broadcast", "--node-count", str(count), "--time-limit", "1",
         "--recovery", "1s", "--seed", "5", "--bin", NODE],
        stdout=subprocess.DEVNULL, start_new_session=True)


def test_resizing_the_terminal_while_nodes_start_does_no_harm():
    def resize_until_end():
        for _ in range(2000):
            if bench.poll() is not None:
                return True
            os.killpg(bench.pid, signal.SIGWINCH)
            os.sched_yield()
        return False

    bench = start_nodes(10)
    try:
        wait_until(resize_until_end)
    finally:
        bench.kill()
    assert bench.wait() == 0


@pytest.mark.skipif(sys.platform != "linux", reason="finds processes in /proc")
def test_ctrl_c_while_nodes_start_ends_everything():
    bench = start_nodes(100)
    try:
        wait_until(processes)
        os.killpg(bench.pid, signal.SIGINT)
        assert bench.wait(PATIENCE) in (130, -signal.SIGINT)
    finally:
        bench.kill()
    wait_until(lambda: not processes())


def test_a_crash_is_noticed_although_the_parent_ignores_sigchld():
    ended = subprocess.run(
        command("echo", "--time-limit", "1", "--real-time", mistake="crash"), capture_output=True,
        text=True, timeout=PATIENCE, check=False,
        preexec_fn=lambda: signal.signal(signal.SIGCHLD, signal.SIG_IGN))
    assert ended.returncode == 255
    assert "ended by themselves" in ended.stdout
