"""The dashboard in terminals of many kinds and sizes, with real keys and a real mouse."""

import pathlib
import random
import re
import signal
import subprocess

import pytest

from programs import DASHBOARD, PATIENCE
from terminal_session import FRAME_BEGIN, FRAME_END, Emulator, EmulatorStream

ESCAPE, ENTER, BACKSPACE, CTRL_C, UP = "\x1b", "\r", "\x7f", "\x03", "\x1bOA"
# A change to one of the terminal's six hues.
COLOR = rb"\x1b\[(?:[0-9;]*;)?3[1-6](?:;[0-9;]*)?m"


# Kinds of terminals.


@pytest.mark.parametrize(
    "name", ["xterm", "xterm-256color", "screen", "tmux", "linux", "vt100", "ansi"])
def test_terminals_of_every_kind_show_the_cluster_and_are_given_back(start_in_terminal, name):
    session = start_in_terminal(DASHBOARD, environment={"TERM": name})
    session.wait_for("cluster")
    session.press("t")
    session.wait_for("heap")
    session.assert_quits()


@pytest.mark.parametrize("name", ["dumb", "no-such", None])
def test_a_terminal_that_cannot_show_it_is_named(start_in_terminal, name):
    session = start_in_terminal(DASHBOARD, environment={"TERM": name})
    session.assert_ends(2)
    assert f"TERM={name}" in session.text or name is None
    assert "xterm-256color" in session.text


def test_without_a_terminal_it_says_what_to_do():
    ended = subprocess.run(
        [DASHBOARD, "--no-config"], stdin=subprocess.DEVNULL, capture_output=True, text=True,
        timeout=PATIENCE)
    assert (ended.returncode, ended.stdout) == (2, "")
    assert "not a terminal" in ended.stderr
    assert "--print" in ended.stderr


@pytest.mark.parametrize("name", ["xterm-256color", "vt100"])
def test_it_sends_nothing_but_ascii_if_told_so(dashboard, name):
    session = dashboard("--ascii", environment={"TERM": name})
    session.press("?")
    session.wait_for("Start here")
    session.press(CTRL_C)
    session.assert_ends(0)
    assert session.output.isascii()


def test_each_frame_comes_in_one_piece(dashboard):
    session = dashboard()
    session.wait_for("nodes have value")
    session.assert_quits()
    frames = [frame.split(FRAME_END) for frame in session.output.split(FRAME_BEGIN)[1:]]
    assert len(frames) > 20
    # Nothing is drawn between two frames.
    assert all(len(parts) == 2 and parts[0] and not parts[1] for parts in frames[:-1])


def test_the_emulator_shows_no_half_of_a_frame():
    emulator = Emulator(8, 1)
    stream = EmulatorStream(emulator)
    stream.feed(FRAME_BEGIN + b"old" + FRAME_END + FRAME_BEGIN + b"\rne")
    assert emulator.display == ["old     "]
    stream.feed(b"w" + FRAME_END[:3])
    assert emulator.display == ["old     "]
    stream.feed(FRAME_END[3:] + b" text")
    assert emulator.display == ["new text"]


def test_it_draws_without_a_locale(dashboard):
    session = dashboard(environment={"LC_ALL": None})
    session.wait_until(lambda: not session.output.isascii(), "anything but ASCII")


@pytest.mark.parametrize("environment", [
    {"TERM": "screen", "LC_ALL": None},
    {"TERM": "tmux-256color", "LC_ALL": "C"},
    {"STY": "1.pts-0", "LC_ALL": None},
    {"TMUX": "socket,1,0", "LC_ALL": None},
    {"TERM": "linux"},
    {"LC_ALL": None, "LC_CTYPE": None, "LANG": "xx_XX.ISO-8859-1"},
])
def test_it_sends_ascii_where_symbols_would_be_garbled(dashboard, environment):
    session = dashboard(environment=environment)
    session.press("t")
    session.wait_for("All 25 nodes")
    session.assert_quits()
    assert session.output.isascii()


def test_a_multiplexer_with_a_locale_gets_all_symbols(dashboard):
    dashboard(environment={"TERM": "tmux-256color", "TMUX": "socket,1,0"}).wait_for("╭")


def test_with_eight_colours_yellow_is_never_bold(dashboard):
    session = dashboard(environment={"TERM": "xterm"})
    session.wait_for("All 25 nodes")
    # The sign of a paused node is bold with more colours.
    session.press("z")
    session.wait_for("1 paused")
    cells = [cell for line in session.emulator.buffer.values() for cell in line.values()]
    yellow = [cell for cell in cells if cell.fg == "brown"]
    assert yellow
    assert not any(cell.bold for cell in yellow)


@pytest.mark.parametrize("name", ["xterm-direct", "tmux-direct"])
def test_a_direct_colour_terminal_gets_the_usual_colours_as_rgb(start_in_terminal, name):
    if not any(pathlib.Path("/usr/share/terminfo").glob(f"*/{name}")):
        pytest.skip(f"there is no terminfo entry for {name}")
    session = start_in_terminal(DASHBOARD, "--no-intro", environment={"TERM": name})
    # The grey of a tile is colour 238 of the palette, and the green of a complete value is 34.
    for colour in [rb"48[:;]2[:;]+68[:;]68[:;]68m", rb"38[:;]2[:;]+0[:;]175[:;]0m"]:
        session.wait_until(lambda wanted=colour: re.search(wanted, session.output), repr(colour))
    session.assert_quits()


def test_keys_change_colours_and_signs(dashboard):
    session = dashboard("--theme", "monochrome", "--glyphs", "blocks", "--speed", "x1")
    session.wait_for("► x1 ")
    assert not re.search(COLOR, session.output)
    session.press("c")
    session.wait_for("theme: terminal")
    session.wait_until(lambda: re.search(COLOR, session.output), "a colour")
    session.press("g")
    session.wait_for("symbols: ascii")


def test_it_sends_no_colour_if_NO_COLOR_is_set(dashboard):
    session = dashboard(environment={"NO_COLOR": "1"})
    session.press("p3")
    session.wait_for("2 parts")
    session.assert_quits()
    codes = re.findall(rb"\x1b\[([0-9;]*)m", session.output)
    colours = {int(code) for group in codes for code in group.split(b";") if code}
    # 39 and 49 select the terminal's own colours.
    assert not {code for code in colours if 30 <= code < 39 or 40 <= code < 49 or 90 <= code < 108}


def test_a_theme_on_the_command_line_overrules_NO_COLOR(dashboard):
    session = dashboard("--theme", "terminal", environment={"NO_COLOR": "1"})
    session.wait_until(lambda: re.search(COLOR, session.output), "a colour")


def test_each_key_gets_its_answer_at_once(dashboard):
    session = dashboard()
    for keys, answer in [
        ("b", " hops from "), ("t", "heap beats grid"), ("p", "The cut stops it."),
        ("p", "healed"), ("w", "1,024 nodes"), ("u", "cluster ── 25 nodes, 48 "),
        (ENTER, "latency-dist"), ("q", "value sets"),
    ]:
        session.press(keys)
        session.wait_for(answer)
    session.assert_quits()


# Sizes.


@pytest.mark.parametrize(
    "columns, rows", [(1, 1), (3, 2), (20, 5), (40, 12), (200, 60), (500, 200)])
def test_it_runs_in_one_cell_and_on_a_wall(start_in_terminal, columns, rows):
    session = start_in_terminal(DASHBOARD, columns=columns, rows=rows)
    session.wait_until(lambda: session.text.strip(), "anything on the screen")
    session.press("v" + ENTER)
    session.press_escape()
    session.assert_quits()


def test_a_storm_of_sizes_leaves_a_whole_screen(dashboard):
    chance = random.Random(20)
    session = dashboard()
    for _ in range(60):
        session.resize(chance.randint(1, 250), chance.randint(1, 80))
        session.press(chance.choice(["", "t", "f", "6", "P", "v", "?", ESCAPE]))
    session.press_escape()
    session.resize(120, 40)
    session.press(":view statistics" + ENTER)
    session.wait_for("traffic")
    session.wait_for("╰")
    session.assert_quits()


def test_a_size_that_changed_and_came_back_is_drawn_in_full(dashboard):
    session = dashboard("--time-limit", "1", "--speed", "100")
    session.wait_for("finished")
    session.emulator.erase_in_display(2)
    session.send_signal(signal.SIGWINCH)
    session.wait_for("cluster")


# Keys and mouse.


def test_a_typed_line_is_completed_carried_out_and_recalled(dashboard):
    session = dashboard()
    session.press(":topo\ttree4 batch-interval 50ms" + ENTER)
    session.wait_for("tree4 · batches every 50 ms")
    session.press(":kill n3" + ENTER)
    session.wait_for("1 down")
    # The previous line, with another node.
    session.press(":" + UP)
    session.wait_for(":kill n3")
    session.press(BACKSPACE + "4" + ENTER)
    session.wait_for("2 down")
    session.press(":q" + ENTER)
    session.assert_ends(0)


def test_a_click_selects_and_m_gives_the_mouse_back(dashboard):
    session = dashboard()
    assert "mode 1006" in session.left_behind()
    session.press("2")
    session.wait_for("node ── n12")
    session.press("P")
    session.wait_for("[map]")
    # Column and row of n0, counted from 1.
    row, line = next(
        (row, line) for row, line in enumerate(session.text.split("\n"), 1) if "n0" in line)
    session.press(f"{ESCAPE}[<0;{line.index('n0') + 1};{row}M2")
    session.wait_for("node ── n0 and")
    session.press("m")
    session.wait_for("mouse off")
    assert "mode 1006" not in session.left_behind()


def test_the_best_combinations_are_found_behind_the_screen(dashboard):
    session = dashboard("--rate", "100")
    session.press("5")
    session.wait_for("F finds the best combinations")
    session.press("F")
    session.wait_for("best for 25 nodes")
    session.press("?")
    session.wait_for("/ searches")
    session.press_escape()
    session.press("F")
    session.wait_for("the search has stopped")
    # A search that has just begun may have no result, or only the present settings.
    session.press("F")
    session.wait_for_absence("the search has stopped")
    session.wait_for_absence("▱", limit=PATIENCE)
    session.press(ENTER)
    session.wait_for("the cluster is now")
    session.assert_quits()


def test_a_combination_gives_the_users_cluster_back(dashboard):
    session = dashboard("--rate", "100")
    session.press("F")
    session.wait_for("best for 25 nodes")
    session.press(f"F:node-count 200 latency 70 topology ring{ENTER}")
    session.wait_for("200 nodes, ")
    session.press(ENTER)
    session.wait_for("u brings yours back")
    # Not every combination uses links.
    session.wait_for("cluster ── 25 nodes")
    session.press("u")
    session.wait_for("back to your cluster")
    session.wait_for("200 nodes, ")
    assert "ring" in session.row(0) and "70 ms" in session.row(0)


def test_a_search_is_about_the_cluster_on_the_screen(dashboard):
    session = dashboard("--preset", "memberlist-lan", "--node-count", "60")
    session.press("F")
    session.wait_for("best for 60 nodes")
    # Early in the search, the best settings may be the present ones.
    session.wait_for_absence("▱", limit=PATIENCE)
    session.press(ENTER)
    session.wait_for("the cluster is now")
    session.press("u")
    session.wait_for("back to your cluster")


def test_a_pasted_text_is_no_keys(dashboard):
    session = dashboard()
    paste = f"{ESCAPE}[200~please quit\r{ESCAPE}[201~"
    session.press(paste)
    session.wait_for("pasted text is ignored")
    session.press(f":{paste}")
    session.wait_for(":please quit")
    session.press(ENTER)
    session.wait_for("there is no command 'please'")
    session.press(f"?/{paste}")
    session.wait_for("please quit")
    session.press_escape()
    session.press_escape()
    session.assert_quits()


# Words in the shell.


@pytest.mark.parametrize("words, part", [
    (["--theme", "dark"], "high-contrast"), (["--glyphs", "emoji"], "braille"),
    (["--speed", "0"], "there is no speed '0'"), (["--fps", "0"], "1 to 60"),
    (["--ascii", "--glyphs", "blocks"], "leave one out"),
    (["--no-config", "--config", "x"], "leave one out"),
    (["lesson", "gird"], "there is no chapter 'gird'; perhaps 'grid'?"),
    (["race", "grid", "nobody"], "'nobody' is not a contender"),
    (["--record", "nowhere/a.cast"], "its directory does not exist"),
    (["--record", "-"], "the dashboard needs it for the screen"),
    (["--record", "/dev/tty"], "the dashboard needs it for the screen"),
    (["--scenario", "missing.json"], "No such file"),
    (["--scenario", "empty.json"], "it has no scenario"),
    (["test"], "gossip-tui test --challenge 3b --bin docs/examples/node.py"),
], ids=lambda words: " ".join(words) if isinstance(words, list) else "")
def test_wrong_words_are_answered_before_there_is_a_screen(start_in_terminal, words, part):
    pathlib.Path("empty.json").write_text("{}")
    session = start_in_terminal(DASHBOARD, *words)
    session.assert_ends(2)
    assert part in session.text
    assert b"\x1b[?1049h" not in session.output
