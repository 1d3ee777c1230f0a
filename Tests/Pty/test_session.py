"""Exports, recordings, saved sessions, and the command that repeats a session."""

import json
import os
import pathlib
import re
import shlex
import subprocess
import xml.etree.ElementTree

import pytest

from programs import DASHBOARD, LABORATORY, PATIENCE

ENTER = "\r"


@pytest.fixture
def played(start_in_terminal):
    def played(path):
        """Returns the lines of a recording, which asciinema must be able to play."""
        # Since asciinema 3, `cat` needs two files.
        player = start_in_terminal(
            "asciinema", "play", "--speed", "1000", path, environment={"LANG": "C.UTF-8"})
        player.wait_for("GossipTUI")
        assert player.wait_for_end() == 0
        return [json.loads(line) for line in read(path).splitlines()]
    return played


def read(path):
    return pathlib.Path(path).read_text(encoding="utf-8")


def figures(screen):
    """Returns the latency and the traffic from the text of the statistics view."""
    return [row[:66] for row in screen.split("\n")[2:18]]


def printed_screen(arguments):
    """Returns the dashboard's frame for these arguments, with any control run complete."""
    return subprocess.run(
        [DASHBOARD, *arguments, "--print", "120x40"], capture_output=True, encoding="utf-8",
        env=os.environ | {"LC_ALL": "C.UTF-8"}, timeout=PATIENCE, check=True).stdout


def report(arguments):
    """Returns the report of the laboratory on the run that these arguments describe."""
    printed = subprocess.run(
        [LABORATORY, "run", "--format", "json", *arguments], capture_output=True, text=True,
        timeout=PATIENCE, check=True).stdout
    return json.loads(printed)


def kept(session):
    """Quits, and returns the command that the terminal keeps, and the path of the picture."""
    session.assert_quits()
    # A row may end with a space of the command.
    command, path = "".join(session.emulator.display).split("# Screenshot: ")
    # On a slow machine, a line about the wait comes first.
    return command.rpartition("Ctrl-C quits now")[2].strip(), path.strip()


def repetition(session):
    """Quits, and returns the arguments of the command that the terminal keeps."""
    program, *arguments = shlex.split(kept(session)[0], comments=True)
    assert program == "gossip-tui"
    return arguments


def test_a_session_is_exported_and_had_again(dashboard, played):
    session = dashboard("--preset", "maelstrom-grid", "--speed", "1000", "--view", "statistics")
    session.wait_for("finished  0:30.00")
    session.press(":seek 5s" + ENTER)
    session.wait_for("0:05.00 of")
    session.press("i")
    session.wait_for("the earlier run stays")
    session.press(" ")
    session.wait_for("finished  0:30.00")
    session.press("e")
    session.wait_for("--scenario gossip-1.json opens it again")
    session.press(":export mine.csv" + ENTER)
    session.wait_for("wrote mine.csv")
    session.wait_for("u undo")

    # At the same speed; a slower dashboard follows one value.
    reopening = ["--scenario", "gossip-1.json", "--speed", "1000", "--view", "statistics"]
    # After "finished", the figures on a screen still change until the control run has caught up.
    last_figures = figures(printed_screen(reopening))
    assert "without batches" in last_figures[1]
    session.wait_until(lambda: figures(session.text) == last_figures, "the exported figures")
    session.assert_quits()
    assert {"mine.csv", "gossip-1.txt"} <= set(os.listdir())
    picture = xml.etree.ElementTree.parse("gossip-1.svg").getroot()
    assert picture.tag == "{http://www.w3.org/2000/svg}svg"
    events = played("gossip-1.cast")
    assert (events[0]["version"], events[0]["width"]) == (2, 120)
    assert len(events) > 2
    (command,) = json.loads(read("gossip-1.json"))["commands"]
    assert "50" in command["do"] and command["us"] == 5_000_000

    again = dashboard(*reopening)
    again.wait_for("finished  0:30.00")
    again.wait_for("how it spread")
    again.wait_until(lambda: figures(again.text) == last_figures, "the exported figures")


def test_the_terminal_keeps_a_command_that_repeats_the_session(dashboard):
    session = dashboard()
    for keys, answer in [
        ("t", "topology heap"), ("p3", "partitioned: "), ("b", "broadcast at n12"),
        (":loss 0.1" + ENTER, "loss 0.1"), (" ", "‖"),
        (":export here.json" + ENTER, "wrote here.json"),
        (":share" + ENTER, "gossip-tui --rate 2 --rest 250ms --gossip-mode none --do"),
    ]:
        session.press(keys)
        session.wait_for(answer)
    # The command is on the clipboard, too.
    assert b"\x1b]52;c;" in session.output
    arguments = repetition(session)
    assert len(" ".join(arguments)) <= 300
    assert report(arguments) == json.loads(read("here.json"))

    again = dashboard(*arguments, "--speed", "10")
    again.wait_for("the session ends here")
    assert repetition(again) == arguments


def test_a_long_session_is_kept_in_a_file(dashboard):
    session = dashboard()
    for _ in range(30):
        session.press("t")
    session.press(" ")
    session.wait_for("‖")
    option, path = arguments = repetition(session)
    assert option == "--scenario"
    assert "send that file along" in "".join(session.emulator.display)
    # Each topology has its own news.
    assert len(report(arguments)["commands"]) == 61
    assert report(arguments) == json.loads(read(path))


def test_a_script_that_starts_the_dashboard_is_in_the_command(dashboard):
    session = dashboard(environment={"GOSSIP_TUI_COMMAND": "scripts/run"})
    session.press("t")
    session.wait_for("topology heap")
    command, path = kept(session)
    # A running clock stops at a round time.
    assert re.fullmatch(
        r"scripts/run --rate 2 --rest 250ms --gossip-mode none "
        r"--do 'origin=n0 heap@([\d.]{1,5}) broadcast n0@\1 end@[\d.]{1,5}'",
        command)
    # The picture has the command as well, and its characters are in the order of their looks.
    title, *drawn = xml.etree.ElementTree.parse(path).getroot().itertext()
    assert command in title + "".join(drawn)
    assert command.replace(" ", "") in "".join("".join(drawn).split())


def test_after_a_race_the_command_says_which_cluster_it_repeats(dashboard):
    session = dashboard("race", "grid", "heap")
    session.wait_for("This value:")
    session.press("p3")
    session.wait_for("partitioned: ")
    session.assert_quits()
    assert "\n# That is grid without its rival.\n" in session.text.replace("\r", "")


def test_nothing_is_kept_if_nothing_was_done(dashboard):
    session = dashboard()
    session.press(" v?")
    session.press_escape()
    session.assert_quits()
    assert session.text.strip() == ""


def test_a_session_is_recorded(dashboard, played):
    session = dashboard("--record", "whole.cast")
    session.wait_for("nodes have it")
    session.assert_quits()
    head, first, *rest = played("whole.cast")
    assert head["height"] == 40
    assert "GossipTUI" in first[2]
    times = [event[0] for event in [first, *rest]]
    assert times == sorted(times)


def test_a_recording_without_room_keeps_what_there_is(start_in_terminal, played):
    session = start_in_terminal(
        "sh", "-c", f"ulimit -f 100 && exec {DASHBOARD} --record small.cast --speed 100")
    session.wait_for("recording stopped: File too large")
    session.press("q")
    session.assert_ends(70)
    assert "has only the start of the session" in session.text
    assert len(played("small.cast")) > 2
    assert os.listdir() == ["small.cast"]


def test_pipes_that_nobody_writes_to_hold_nothing_up(dashboard):
    os.mkfifo("gossip-1.csv")
    session = dashboard()
    session.press(":latency-map gossip-1.csv" + ENTER)
    session.wait_for("'gossip-1.csv' is not a regular file")
    session.press("e")
    session.wait_for("wrote gossip-2")


def test_the_figures_of_both_clusters_of_a_race_are_exported(dashboard):
    session = dashboard("race", "grid", "heap")
    session.wait_for("This value:")
    session.press("e")
    session.wait_for("the session has grid only")
    contenders = [line.split(",")[0] for line in read("gossip-1.csv").splitlines()]
    assert contenders == ["contender", "grid", "heap"]
