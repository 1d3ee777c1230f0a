"""On Linux, the time of nodes jumps whenever all of them sleep."""

import contextlib
import ctypes
import os
import pathlib
import platform
import random
import signal
import struct
import subprocess
import sys
import time

import pytest

from judge import command, processes, run, wait_until
from programs import LABORATORY, PATIENCE

LONG = ["--time-limit", "600", "--rate", "1"]


def can_trace():
    ended = run(*command("echo", "--time-limit", "1"))
    return "does not let programs be traced" not in ended.stdout


@pytest.fixture(name="jumps")
def fixture_jumps():
    if not can_trace():
        pytest.skip("time cannot jump here: the system does not let programs be traced")


def test_ten_minutes_pass_while_the_nodes_sleep(jumps):
    ended = run(*command("broadcast", *LONG))
    assert ended.returncode == 0
    skipped = next(line for line in ended.stdout.splitlines() if line.startswith("idle time"))
    assert float(skipped.split()[2]) > 300
    assert "real time" not in ended.stdout


def test_time_jumps_in_repeated_runs(jumps):
    ended = run(*command("g-set", "--time-limit", "1", "--runs", "3"))
    assert ended.returncode == 0
    assert "while all nodes slept" in " ".join(ended.stdout.split())


def test_real_time_can_be_asked_for():
    ended = run(*command("echo", "--time-limit", "1", "--real-time"))
    assert ended.returncode == 0
    assert "idle time" not in ended.stdout


NODE = """#!{python} -IS
import json, socket, sys
listener = socket.create_server(("127.0.0.1", 0))
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "echo": socket.create_connection(listener.getsockname()).close()
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({{"src": message["dest"], "dest": message["src"], "body": body}}), flush=True)
"""


def test_a_partner_outside_gets_real_time(jumps, tmp_path):
    program = tmp_path / "node.py"
    program.write_text(NODE.format(python=sys.executable))
    program.chmod(0o755)
    ended = run(
        LABORATORY, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--seed", "5",
        "--bin", program)
    assert ended.returncode == 0
    line = next(line for line in ended.stdout.splitlines() if line.startswith("real time"))
    assert line.endswith("talks to another program over a socket")


def forbid_tracing():
    """Lets the system call ptrace fail in this process and its children."""
    ptrace = {"x86_64": 101, "aarch64": 117}[platform.machine()]
    steps = [
        (0x20, 0, 0, 0), (0x15, 0, 1, ptrace), (0x06, 0, 0, 0x00050001), (0x06, 0, 0, 0x7FFF0000)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    program = struct.pack("HxxxxxxP", len(steps), ctypes.addressof(code))
    system = ctypes.CDLL(None)
    system.prctl(38, 1, 0, 0, 0)
    system.prctl(22, 2, ctypes.create_string_buffer(program))


@pytest.mark.skipif(sys.platform != "linux", reason="forbids tracing as only Linux can")
def test_without_permission_to_trace_time_is_real():
    ended = subprocess.run(
        command("echo", "--time-limit", "1"), capture_output=True, text=True, timeout=PATIENCE,
        preexec_fn=forbid_tracing, check=False)
    assert ended.returncode == 0
    assert "because this system does not let programs be traced" in ended.stdout


@pytest.mark.parametrize("seed", range(8))
def test_nothing_is_left_when_processes_are_killed_at_random_moments(jumps, seed, monkeypatch):
    # The bench, its guard, the nodes and what they have started inherit this.
    name = ("GOSSIP_TEST", str(pathlib.Path.cwd()))
    monkeypatch.setenv(*name)
    mark, chance = "=".join(name), random.Random(seed)
    words = command("broadcast", *LONG, mistake="child")
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as bench:
        for _ in range(chance.randrange(4)):
            time.sleep(chance.uniform(0, 0.3))
            victims = processes(mark)
            if victims:
                # A process may end between being listed and being killed.
                with contextlib.suppress(ProcessLookupError):
                    os.kill(chance.choice(victims), signal.SIGKILL)
        time.sleep(chance.uniform(0, 0.3))
        bench.kill()
    wait_until(lambda: not processes(mark))
