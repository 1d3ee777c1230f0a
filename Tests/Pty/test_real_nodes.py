"""Real nodes on the screen: while they run, afterwards, and when something goes wrong."""

import json
import pathlib
import re
import signal
import subprocess
import sys
import time

import pytest

from programs import DASHBOARD, NODE, PATIENCE, ROOT

MISTAKEN = ROOT / "Tests/Judge/nodes/mistaken.py"
LONG = ("--challenge", "3b", "--time-limit", "600", "--seed", "7")
SHORT = ("--challenge", "3b", "--time-limit", "1", "--recovery", "1s", "--seed", "7")
FAILING = (
    "-w", "broadcast", "--node-count", "2", "--rate", "10", "--time-limit", "0.5", "--seed", "7",
    "--recovery", "100ms")


@pytest.fixture
def node(folder):
    """A script that runs our own node, which starts in time on the busiest machine.

    The processes can be found by the path of the link.
    """
    (folder / "maelstrom-broadcast").symlink_to(NODE)
    script = folder / "node.sh"
    script.write_text(f"#!/bin/sh\nexec {folder}/maelstrom-broadcast\n")
    script.chmod(0o755)
    return script


@pytest.fixture
def watch(start_in_terminal, node):
    def watch(*options, program=node, mistake=""):
        return start_in_terminal(
            DASHBOARD, "test", *options, "--store", "store", "--bin", str(program), "--", mistake)
    return watch


def processes(node):
    found = subprocess.run(
        ["pgrep", "-f", f"^{node.parent}/maelstrom-broadcast"], capture_output=True, text=True,
        check=False)
    return found.stdout.split()


def assert_no_process_is_left(node):
    # The system may need a moment to clean up.
    deadline = time.monotonic() + PATIENCE
    while processes(node) and time.monotonic() < deadline:
        time.sleep(0.02)
    assert processes(node) == []


def test_a_run_ends_with_its_verdict_and_can_be_shown_again(watch):
    session = watch(*SHORT)
    session.wait_for("challenge 3b · node.sh")
    session.wait_for("VALID")
    session.wait_for("R runs the program again")
    session.assert_quits()
    assert "3b NOT JUDGED" in session.text
    assert "The results are in store/broadcast/" in session.text
    assert "--replay store/broadcast/" in pathlib.Path("store/latest/screen.svg").read_text()
    results = json.loads(pathlib.Path("store/latest/results.json").read_text())
    assert results["valid?"] is True
    picture = subprocess.run(
        [DASHBOARD, "--replay", "store/latest", "--print", "120x40"], capture_output=True,
        text=True, timeout=PATIENCE, check=True).stdout
    assert "VALID no acknowledged value was lost" in picture
    assert "finished" in picture


def test_keys_act_on_the_processes(watch, node):
    session = watch(*LONG)
    session.wait_for("RUNNING")
    assert len(processes(node)) == 5
    session.press("x")
    session.wait_for("1 down")
    assert len(processes(node)) == 4
    session.press("x")
    session.wait_for_absence("1 down")
    session.press("z")
    session.wait_for("1 paused")
    session.press("z")
    session.wait_for_absence("1 paused")
    session.press("p3")
    session.wait_for("2 parts")
    session.press("p0")
    session.wait_for_absence("2 parts")
    session.press("b:latency 30\rt")
    session.wait_for("heap · links 30 ms")
    session.assert_quits()
    assert_no_process_is_left(node)
    events = map(json.loads, pathlib.Path("store/latest/log.ndjson").read_text().splitlines())
    *_, last = (event for event in events if event.get("event") == "changed")
    assert list(last["settings"]) == ["topology"]


def test_a_steady_load_is_compared_before_and_since_a_change_until_a_node_crashes(watch):
    session = watch(*LONG, "--latency", "10")
    session.wait_until(
        lambda: re.search(r"slowest of \d\d+ values", session.text), "ten values", limit=PATIENCE)
    session.press(":latency 30\r")
    session.wait_for("10 ms per link, ", limit=PATIENCE)
    session.press("x")
    session.wait_for("1 down")
    session.wait_for_absence("10 ms per link, ")
    session.assert_quits()


def test_one_can_look_back_while_the_nodes_wait(watch):
    session = watch(*LONG)
    session.wait_for("0:02")
    session.press("[")
    session.wait_for("past")
    session.press("b")
    session.wait_for("real nodes cannot go back")
    session.press("0")
    session.wait_for_absence("past")


@pytest.mark.skipif(sys.platform != "linux", reason="time jumps only on Linux")
def test_the_nodes_run_at_the_speed_of_the_screen(watch):
    """Five minutes in seconds, then from one message to the next, and then no further."""
    start = time.monotonic()
    session = watch(*LONG, "--speed", "x1000")
    session.wait_until(
        lambda: re.search(r" ([5-9]|\d\d):\d\d\.\d\d$", session.row(0)), "five minutes or more",
        limit=PATIENCE)
    assert time.monotonic() - start < 290
    # The pause shows before the clock has its last step. The export is answered after that step.
    session.press(" :export paused.txt\r")
    session.wait_for("wrote paused.txt")
    session.wait_for("‖ x1000")
    clock = lambda: session.row(0).split()[-1]
    moments = [clock()]
    for _ in range(3):
        session.press(".")
        session.wait_until(lambda: clock() != moments[-1], "the next message")
        session.wait_for("‖ x1000")
        moments.append(clock())
    seconds = [float(moment.split(":")[1]) for moment in moments]
    assert all(0 < (later - earlier) % 60 < 2 for earlier, later in zip(seconds, seconds[1:]))


@pytest.mark.skipif(sys.platform != "linux", reason="time jumps only on Linux")
def test_all_nodes_stop_at_the_first_mistake(watch):
    session = watch(
        "-w", "echo", "--node-count", "2", "--time-limit", "600", "--stop-at-mistake", "--seed", "7",
        program=MISTAKEN, mistake="wrong-echo")
    session.wait_for("all nodes have stopped at this mistake: . steps, space resumes")
    session.wait_for("‖ x1 ")
    session.press(" ")
    session.wait_for("▶ x1 ")


def test_in_real_time_only_the_screen_slows_down(watch):
    session = watch(*LONG, "--real-time")
    session.wait_for("RUNNING")
    session.press("-")
    session.wait_for("only the screen changes its speed")
    session.wait_for("because --real-time asks for it")
    session.wait_for("past")


def test_the_first_mistake_is_shown_with_its_line_and_the_cure(watch):
    session = watch(
        "-w", "broadcast", "--node-count", "1", "--seed", "7", program=MISTAKEN,
        mistake="blank-line")
    session.wait_for("n0 printed an empty line")
    session.wait_for("Print no empty lines")


def test_a_changed_program_runs_again(watch, node):
    session = watch(*SHORT)
    session.wait_for("R runs the program again")
    node.write_text(node.read_text() + "\n# another version\n")
    session.wait_for("node.sh has changed")
    session.press("R")
    session.wait_for("No mistakes so far")
    session.wait_for("R runs the program again")


def test_a_program_that_is_just_being_built_is_awaited(watch, node):
    session = watch(*SHORT)
    session.wait_for("R runs the program again")
    unfinished = node.rename(node.with_suffix(".new"))
    session.press("R")
    session.wait_for("The nodes are getting ready")
    unfinished.rename(node)
    session.wait_for("No mistakes so far")
    session.wait_for("R runs the program again")
    session.assert_quits()
    assert len(list(pathlib.Path("store/broadcast").glob("2*"))) == 2


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_no_process_outlives_the_dashboard(watch, node, number):
    session = watch(*LONG)
    session.wait_for("RUNNING")
    assert len(processes(node)) == 5
    session.send_signal(number)
    session.wait_for_end()
    assert_no_process_is_left(node)


def test_a_program_that_cannot_run_is_named(watch, node):
    node.write_text("#!/no/such/interpreter\n")
    session = watch(*SHORT)
    session.wait_for("NO VERDICT")
    session.wait_for("does not exist")


def test_the_shortest_run_that_fails_is_found_and_shown(watch):
    session = watch(*FAILING, program=MISTAKEN, mistake="alone")
    session.wait_for("S minimal run")
    session.press("S")
    session.wait_for("minimal run ── fails in 10 of 10 runs", limit=PATIENCE)
    session.wait_for("a client gives ")
    session.press("u")
    session.wait_for_absence("minimal run ──")
    session.press("S")
    session.wait_for("minimal run ──")
    session.assert_quits()
    assert "INVALID" in session.text
    assert "# The minimal failing run:\n" in session.text
    assert " test -w broadcast --node-count 2 " in session.text


def test_a_new_run_and_the_end_stop_the_search_for_the_shortest_one(watch, folder):
    program = folder / "alone.py"
    program.write_text(MISTAKEN.read_text())
    program.chmod(0o755)
    runs = lambda store: len(list(pathlib.Path(store, "broadcast").glob("2*")))
    results = lambda: len(list(pathlib.Path("store/broadcast").glob("2*/results.json")))
    session = watch(*FAILING, program=program, mistake="alone")
    for count in (2, 3):
        session.wait_for("S minimal run")
        session.press("S")
        session.wait_for("S stop: ")
        session.press("R")
        # Until the new run is over, the key on the screen may be that of the former one.
        session.wait_until(lambda: results() == count, "the end of another run")
    session.wait_for("S minimal run")
    searched = runs("store/shrink")
    session.press("S")
    session.wait_until(lambda: runs("store/shrink") > searched, "a shorter run", limit=PATIENCE)
    session.assert_quits()
    found = subprocess.run(["pgrep", "-f", str(program)], capture_output=True, check=False)
    assert found.stdout == b""
