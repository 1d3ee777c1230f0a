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


@pytest.mark.parametrize("terminal", ["xterm-256color", "screen-256color", "vt100"])
def test_older_mouse_reports_and_eight_bit_replies_are_no_keys(dashboard, terminal):
    reports = [
        b"\x1b[M q!", b"\x1b[M0!q", b"\x1b[M \x7fq", b"\x1b[M \xc3q", b"\x1b[M \x90q",
        b"\x1b[M q\xe2", b"\x1b[M \xc3\xa9", b"\x1b[M q!", b"\xc2\x90>q\xc2\x9c", b"\x90>q\x9c",
        b"\x9d\xe2\x9c\x93q\x07", b"\x9b0 q", b"\x1b]l\xe9q\x07"]
    session = dashboard(environment={"TERM": terminal})
    os.write(session.controller, b":before" + b"".join(reports) + b"after")
    session.wait_for(":beforeafter")


# A pause of two seconds would end the paste.
@pytest.mark.alone
@pytest.mark.parametrize("start, rest, text", [
    ("\x1b[200~abc", "def\rq\x1b[201~", "abcdef"), ("\x1bP>|abc", "def\x1b\\", "after")])
def test_a_resize_ends_no_paste_and_no_reply(dashboard, start, rest, text):
    session = dashboard(columns=120, rows=40)
    session.press(" :before")
    session.wait_for(":before")
    session.press(start)
    # After such a pause, a single input counts as typed.
    session.wait_for_silence(0.15)
    session.resize(120, 41)
    session.wait_until(lambda: ":before" in session.row(40), "the line in the new last row")
    session.press(rest + "after")
    session.wait_for(f":before{text}")
