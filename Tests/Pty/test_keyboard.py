"""Keys that terminals and keyboard layouts send in other forms, and a damaged screen."""

import os

import pytest


@pytest.mark.parametrize("terminal", ["xterm-256color", "vt100", "screen-256color"])
def test_the_numeric_keypad_works(dashboard, terminal):
    session = dashboard("--speed", "x1", environment={"TERM": terminal})
    session.press("\x1bOk")
    session.wait_for("x2")
    session.press("\x1bOm\x1bOm")
    session.wait_for("x0.5")
    session.press(":seek \x1bOq\x1bOn\x1bOu\x1bOp\x1bOy")
    session.wait_for(":seek 1.509")


def test_a_letter_of_another_layout_gets_a_hint(dashboard):
    session = dashboard()
    session.press("й")
    session.wait_for("й is not a key here: switch to a Latin keyboard layout")


@pytest.mark.parametrize("opener", ["", "?", ":"])
def test_control_l_removes_what_another_program_wrote(dashboard, opener):
    session = dashboard()
    session.press(" ")
    session.wait_for("‖")
    session.press(opener)
    session.wait_for_silence(0.3)
    os.write(session.terminal, b"\x1b[2;20HBackup starts now")
    session.wait_for("Backup starts now")
    session.press("\x0c")
    session.wait_until(
        lambda: "Backup" not in session.text and "╭" in session.text, "the screen without the text"
    )


@pytest.mark.parametrize("word_left", ["\x1bb", "\x1b[1;3D", "\x1b[1;5D", "\x1b\x1bOD"])
def test_option_left_moves_by_a_word(dashboard, word_left):
    session = dashboard()
    session.press(f":topolgy ring{word_left}big ")
    session.wait_for(":topolgy big ring")


def test_control_s_stops_nothing(dashboard):
    session = dashboard()
    session.press("\x13 ")
    session.wait_for("‖")
    session.assert_quits()


def test_the_window_counts_and_not_the_variables_for_its_size(dashboard):
    session = dashboard(columns=120, rows=40, environment={"COLUMNS": "80", "LINES": "24"})
    session.wait_until(lambda: "q quit" in session.row(39), "the footer in the last row")
    session.resize(130, 45)
    session.wait_until(lambda: "q quit" in session.row(44), "the footer in the new last row")


@pytest.mark.parametrize("reply", [
    "\x1bP>|iTerm2 3.5.0\x1b\\", "\x1bP>|tmux 3.4\x1b\\", "\x1b]11;rgb:1e1e/1e1e/2e2e\x07"])
def test_a_reply_of_the_terminal_is_no_key(dashboard, reply):
    session = dashboard()
    session.press(f":before{reply}after")
    session.wait_for(":beforeafter")
