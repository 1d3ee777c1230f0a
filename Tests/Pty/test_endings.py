"""The end of the dashboard, which gives the terminal back however it comes about."""

import json
import os
import pathlib
import select
import re
import signal
import termios
import time

import pytest

from programs import DASHBOARD, PATIENCE

CTRL_C, CTRL_Z = "\x03", "\x1a"


def fill(session):
    """Waits until the terminal accepts no more output, and reads none of it."""
    deadline = time.monotonic() + PATIENCE
    while select.select([], [session.terminal], [], 0)[1]:
        assert time.monotonic() < deadline, "the terminal still takes output"
        time.sleep(0.02)


def stop_output(session):
    termios.tcflow(session.terminal, termios.TCOOFF)
    fill(session)


def open_menu_and_line(session):
    session.press("C")
    session.press_escape()
    session.press("\r:kill n")


STATES = {
    "as usual": lambda session: None,
    "with a menu and a line": open_menu_and_line,
    "while another program holds output back": stop_output,
    "unread": fill,
}


@pytest.mark.parametrize("number, state", [
    (signal.SIGINT, "as usual"), (signal.SIGTERM, "as usual"), (signal.SIGHUP, "as usual"),
    (signal.SIGQUIT, "as usual"), (signal.SIGSEGV, "as usual"), (signal.SIGABRT, "as usual"),
    (signal.SIGINT, "with a menu and a line"),
    (signal.SIGINT, "while another program holds output back"),
    (signal.SIGTERM, "while another program holds output back"),
    (signal.SIGINT, "unread"), (signal.SIGTERM, "unread"),
], ids=lambda value: getattr(value, "name", value))
def test_a_signal_ends_it_and_restores_the_terminal(dashboard, number, state):
    session = dashboard("--speed", "10", "--fps", "60", columns=200, rows=60)
    # This shows that the checks below can fail.
    assert {"alternate screen", "hidden cursor"} <= set(session.left_behind())
    STATES[state](session)
    session.send_signal(number)
    status = 0 if number == signal.SIGINT else -number
    if state != "unread":
        session.assert_ends(status)
        return
    # It does not wait for a reader, and what it had written last may be lost.
    assert session.process.wait(PATIENCE) == status
    assert termios.tcgetattr(session.terminal) == session.flags_before
    assert os.get_blocking(session.terminal)
    session.wait_until(lambda: not session.emulator.shows_alternate_screen, "the usual screen")


def test_a_crash_ends_it_at_once_without_any_dialogue(dashboard):
    # By default Swift asks a question after a crash, and waits half a minute for an answer.
    session = dashboard(environment={"SWIFT_BACKTRACE": None})
    session.send_signal(signal.SIGSEGV)
    session.assert_ends(-signal.SIGSEGV)
    assert "Press" not in session.text


@pytest.mark.smoke
def test_a_crash_says_what_happened_and_how_to_repeat_it(dashboard):
    session = dashboard("--node-count", "9")
    session.press(" A")
    session.wait_for("10 nodes")
    session.send_signal(signal.SIGILL)
    session.assert_ends(-signal.SIGILL)
    assert "gossip-tui crashed: an internal check failed (SIGILL)." in session.text
    assert re.search(r"a terminal of \d+x\d+:\s+gossip-tui .*--node-count 9", session.text)
    assert re.search(r"\[0:\d\d\.\d\d\] Space (\[.*\] )?A", session.text)


def test_a_lost_terminal_ends_it(dashboard):
    session = dashboard()
    session.hang_up()
    assert session.wait_for_end() == -signal.SIGHUP


def test_control_c_quits_while_a_line_is_typed(dashboard):
    session = dashboard()
    session.press(":quit")
    session.wait_for(":quit")
    session.press(CTRL_C)
    session.assert_ends(0)


def test_q_quits_once_stopped_output_resumes(dashboard):
    session = dashboard("--speed", "10")
    stop_output(session)
    session.press("q")
    termios.tcflow(session.terminal, termios.TCOON)
    session.assert_ends(0)


def test_a_signal_ends_it_while_it_waits_to_leave_an_unread_terminal(dashboard):
    session = dashboard("--speed", "10")
    session.press(" ")
    session.wait_for("‖ x10")
    os.set_blocking(session.terminal, False)
    # The test fills the terminal with blanks, so that the program only waits when it leaves.
    while select.select([], [session.terminal], [], 0)[1]:
        os.write(session.terminal, b" " * 4096)
    os.set_blocking(session.terminal, True)
    session.press("q")
    session.send_signal(signal.SIGTERM)
    assert session.process.wait(PATIENCE) in (0, -signal.SIGTERM)
    assert termios.tcgetattr(session.terminal) == session.flags_before


def test_a_terminal_that_was_full_for_a_while_misses_nothing(dashboard):
    session = dashboard("--speed", "10", "--fps", "60", columns=200, rows=60)
    fill(session)
    session.press(" ")
    session.wait_for("‖ x10")
    session.press(":export screen.txt\r")
    session.wait_for("wrote screen.txt")
    drawn = pathlib.Path("screen.txt").read_text(encoding="utf-8").splitlines()
    # The row above the footer shows the answer to the command.
    rows = [*range(58), 59]
    assert [session.row(row) for row in rows] == [drawn[row] for row in rows]


def test_a_recording_is_whole_though_the_terminal_took_nothing(dashboard):
    session = dashboard("--speed", "10", "--fps", "60", "--record", "whole.cast")
    fill(session)
    session.send_signal(signal.SIGTERM)
    assert session.process.wait(PATIENCE) == -signal.SIGTERM
    assert os.listdir() == ["whole.cast"]
    lines = pathlib.Path("whole.cast").read_text(encoding="utf-8").splitlines()
    assert len([json.loads(line) for line in lines]) > 2


# Shells with job control.

PROMPT = "what next? "


@pytest.fixture
def shell(start_in_terminal):
    """A shell with the dashboard in the foreground."""
    session = start_in_terminal("/bin/sh", "-i", environment={"PS1": PROMPT, "ENV": None})
    wait_for_prompt(session)
    session.press(f"{DASHBOARD}\r")
    wait_for_dashboard(session)
    return session


def wait_for_dashboard(session):
    session.wait_until(
        lambda: session.emulator.shows_alternate_screen and "GossipTUI" in session.text,
        "the dashboard")


def wait_for_prompt(session):
    session.wait_until(
        lambda: not session.emulator.shows_alternate_screen
        and session.row(session.emulator.cursor.y) == PROMPT.strip(),
        "the shell's prompt")


def run(session, command, word):
    """Runs a command in the shell until the only job has this word in its state."""
    loop = f"until jobs > jobs; grep -q {word} jobs; do :; done"
    session.press(f"{command}; {loop}; echo {word}: yes\r")
    session.wait_until(lambda: f"\n{word}: yes" in session.text, f"a job with {word}")
    wait_for_prompt(session)


def test_control_z_gives_the_terminal_back_and_fg_takes_it_again(shell):
    shell.press(CTRL_Z)
    wait_for_prompt(shell)
    assert shell.left_behind() == []
    shell.press("fg\r")
    wait_for_dashboard(shell)
    shell.press(CTRL_Z)
    wait_for_prompt(shell)
    # In the background it waits, and leaves the terminal alone.
    run(shell, "bg", "tty")
    assert shell.left_behind() == []
    shell.press("fg\r")
    wait_for_dashboard(shell)
    shell.press("q")
    wait_for_prompt(shell)
    shell.press("echo status=$?\r")
    shell.wait_for("status=0")
    shell.press("exit\r")
    shell.assert_ends(0)


def test_control_z_may_be_pressed_twice_while_the_window_changes_its_size(shell):
    for columns in range(100, 120):
        shell.press(CTRL_Z + CTRL_Z)
        shell.resize(columns, 40)
        shell.wait_until(
            lambda: not shell.emulator.shows_alternate_screen
            and shell.output.endswith(PROMPT.encode()), "the shell's prompt")
        shell.press("fg\r")
        wait_for_dashboard(shell)


def test_a_signal_ends_it_in_the_background_where_the_terminal_is_the_shells(shell):
    shell.press(CTRL_Z)
    wait_for_prompt(shell)
    # The continued job waits for the terminal.
    run(shell, "bg", "tty")
    run(shell, "kill %1; kill -CONT %1", "Term")
    assert shell.left_behind() == []
    shell.press("exit\r")
    shell.assert_ends(0)
