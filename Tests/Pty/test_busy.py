"""The dashboard ends and restores the terminal whatever its threads are doing."""

import ctypes
import json
import os
import pathlib
import platform
import signal
import sys
import time

import pytest

from programs import PATIENCE

PTRACE_DETACH, PTRACE_GETREGSET, PTRACE_SETREGSET = 17, 0x4204, 0x4205
PTRACE_SEIZE, PTRACE_INTERRUPT = 0x4206, 0x4207
NT_PRSTATUS, WAIT_FOR_THREADS = 1, 0x40000000
# The index of the stack pointer among the general registers.
STACK_POINTER = {"x86_64": 19, "aarch64": 31}


def computing(dashboard, *options):
    """Returns a dashboard whose simulation has two billion timers to handle in one turn."""
    session = dashboard("--batch-interval", "1us", "--node-count", "20000", *options)
    session.press(":speed x1000\r")
    session.wait_for("x1000 actual", limit=PATIENCE)
    # Time has left zero. At this speed, a command first runs to the next multiple of 100 ms.
    # The turn before the keys may be slow too, and looks the same. Only their own writes the file.
    session.press(":export begun.txt\rb")
    session.wait_until(pathlib.Path("begun.txt").exists, "the turn of the keys", limit=PATIENCE)
    session.wait_for("still computing")
    return session


@pytest.mark.alone
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_a_signal_ends_it_promptly_and_the_recording_is_kept(dashboard, number):
    session = computing(dashboard, "--record", "whole.cast")
    begin = time.monotonic()
    session.send_signal(number)
    session.assert_ends(-number)
    # It takes 0.8 s; the rest is for a machine that is busy with other things.
    assert time.monotonic() - begin < 5
    lines = pathlib.Path("whole.cast").read_text(encoding="utf-8").splitlines()
    assert len([json.loads(line) for line in lines]) > 2


def test_q_says_what_it_waits_for_and_control_c_ends_the_wait(dashboard):
    session = computing(dashboard)
    session.press("q")
    session.wait_for("Ctrl-C quits now")
    session.press("\x03")
    session.assert_ends(-signal.SIGINT)


def take_stack_away(thread):
    """Points the stack pointer of a thread at unmapped memory, as an overflow does."""
    ptrace = ctypes.CDLL(None).ptrace
    ptrace.argtypes = [ctypes.c_long, ctypes.c_long, ctypes.c_void_p, ctypes.c_void_p]
    if ptrace(PTRACE_SEIZE, thread, None, None) != 0:
        pytest.skip("this system does not allow ptrace")
    ptrace(PTRACE_INTERRUPT, thread, None, None)
    os.waitpid(thread, WAIT_FOR_THREADS)
    registers = (ctypes.c_uint64 * 34)()
    vector = (ctypes.c_size_t * 2)(ctypes.addressof(registers), ctypes.sizeof(registers))
    assert ptrace(PTRACE_GETREGSET, thread, NT_PRSTATUS, vector) == 0
    registers[STACK_POINTER[platform.machine()]] = 0x2000
    assert ptrace(PTRACE_SETREGSET, thread, NT_PRSTATUS, vector) == 0
    assert ptrace(PTRACE_DETACH, thread, None, None) == 0


@pytest.mark.skipif(sys.platform != "linux", reason="uses ptrace and /proc")
def test_a_stack_overflow_in_the_thread_of_the_simulation_restores_the_terminal(dashboard):
    session = computing(dashboard)
    main = session.process.pid

    def is_running(thread):
        try:
            return ") R " in pathlib.Path(f"/proc/{main}/task/{thread}/stat").read_text()
        except OSError:
            return False

    running = []

    def runs_one_thread():
        threads = [int(name) for name in os.listdir(f"/proc/{main}/task") if int(name) != main]
        running[:] = filter(is_running, threads)
        return len(running) == 1

    session.wait_until(runs_one_thread, "the thread of the simulation")
    take_stack_away(running[0])
    session.assert_ends(-signal.SIGSEGV)
