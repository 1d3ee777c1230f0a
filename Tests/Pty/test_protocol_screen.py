"""A protocol file in the dashboard: saves, failures, printed lines and sessions."""

import pathlib
import re
import shlex
import shutil
import subprocess

import pytest

from programs import DASHBOARD, PATIENCE, ROOT

FLOOD = """\
from gossip_lab import Node

class Flood(Node):
    fanout = 9

    def on_start(self):
        self.seen = 0

    def on_value(self, value, sender):
        self.seen += 1
        for peer in sorted(set(self.neighbors) - {sender})[: self.fanout]:
            self.send(peer, "push", values=[value])
"""
LINE = ["--protocol", "mine.py", "--topology", "line", "--node-count", "5", "--rate", "0"]


def flood(statement="pass"):
    """Returns the flood with a statement in line 11."""
    return FLOOD.replace("self.seen += 1\n", f"self.seen += 1\n        {statement}\n")


def save(text, name="mine.py"):
    pathlib.Path("new").write_text(text, encoding="utf-8")
    pathlib.Path("new").rename(name)


def printed(*options):
    return subprocess.run(
        [DASHBOARD, *options, "--print", "120x40"],
        capture_output=True,
        text=True,
        timeout=PATIENCE,
        check=False,
    )


@pytest.fixture
def played(dashboard):
    """Plays commands on a line of five nodes, whose first value starts at n2, and then pauses."""

    def played(commands):
        session = dashboard(*LINE, "--speed", "1", "--do", commands)
        session.wait_for("the session ends here")
        return session

    return played


def test_a_save_repeats_the_commands_to_the_same_moment(played):
    save(flood())
    session = played("kill n4@1 broadcast n0@1.5 end@2")
    session.wait_for("All 4 live nodes have value 1")
    save(flood("if self.id == 2 and value == 1: return"))
    session.wait_for("3 of 4 have it")
    assert "0:02.00" in session.row(0)
    assert "╭╮ earlier" in session.text


def test_a_save_in_the_past_keeps_the_later_commands(played):
    save(flood())
    session = played("kill n4@1 end@1.5")
    session.press("[")
    session.wait_for("0:00.50 of 0:01.50")
    save(flood("self.mark = '@'"))
    session.wait_for("@")
    assert "0:00.50 of 0:01.50" in session.text
    session.press("]")
    session.wait_for("1 down")


def test_a_dropped_message_stays_dropped_when_its_number_changes(played):
    save(flood())
    session = played("drop message 1@0.05 end@1")
    session.wait_for("3 of 5 have it")
    save(flood("self.send(0, 'hello')") + "\n    def on_hello(self, message): pass\n")
    session.wait_for("reloaded mine.py")
    session.press(":share\r")
    session.wait_for("drop message 2@0.05")
    assert "3 of 5 have it" in session.text


def test_a_syntax_error_in_an_imported_file_keeps_the_run_until_the_next_save(played):
    save("LAST = 4\n", "limits.py")
    save(flood("if self.id >= limits.LAST: return").replace("\n\n", "\nimport limits\n", 1))
    session = played("end@1")
    save("LAST = (\n", "limits.py")
    session.wait_for("limits.py:1")
    assert "SyntaxError" in session.text
    assert "All 5 nodes have value 0" in session.text
    save("LAST = 3\n", "limits.py")
    session.wait_for("4 of 5 have it")
    assert "SyntaxError" not in session.text


def test_a_save_of_the_base_class_reloads_a_variant_in_another_folder(dashboard):
    shutil.copytree(ROOT / "docs/examples/protocols", "examples")
    base = pathlib.Path("examples/gossipsub.py")
    session = dashboard("--protocol", "examples/gossipsub_v2.py", *LINE[2:], "--do", "end@0.1")
    session.wait_for("the session ends here")
    save(base.read_text().replace("    d = 8\n", "    d = 8\n    mark = '@'\n"), base)
    session.wait_for("reloaded gossipsub_v2.py")
    session.wait_for("@")


def test_a_failure_stops_the_replay_and_the_next_save_goes_on(played):
    save(flood())
    # The first command holds the protocol, and must get the new code too.
    session = played("gossip-mode push@0.05 kill n0@1 end@2")
    save(flood("assert self.id != 4, 'too far'"))
    session.wait_for("AssertionError: too far")
    assert "error  0:00.20" in session.row(0)
    session.press(",")
    session.wait_for_absence("AssertionError")
    session.press("]")
    session.wait_for("AssertionError")
    save(flood())
    session.wait_for("1 down")
    assert "0:02.00" in session.row(0)


def test_a_printed_screen_shows_the_failure_and_no_verdict(folder):
    save(flood("assert self.id != 4, 'too far'"))
    result = printed(*LINE)
    assert result.returncode == 2
    assert "mine.py:11" in result.stderr
    for words in ("mine.py:11", "assert self.id != 4", "n4 at 0:00.20", "value 0 from n3"):
        assert words in result.stdout
    assert "self.seen = 1" in result.stdout
    for options in (["--protocol", "mine.py"], ["race", "grid", "mine.py"]):
        result = printed(*options, "--preset", "maelstrom-grid")
        assert result.returncode == 2
        assert "too far" in result.stdout
        assert not re.search("PASSED|finished", result.stdout)


def test_the_log_has_printed_lines_among_the_events(folder):
    save(flood("print('got', value, 'from', sender)"))
    screen = printed(*LINE, "--view", "log").stdout
    assert re.search(r"n4 +learns 0 from n3.*\n.*n4 +prints got 0 from 3", screen)


def test_the_map_counts_chosen_links_to_dead_nodes(folder):
    save(FLOOD.replace("self.seen = 0", "self.seen, self.links = 0, [(self.id + 1) % 5]"))
    assert "5 nodes, 4 peer links (1 dead)" in printed(*LINE, "--do", "kill n4@1 end@2").stdout


def test_set_completes_and_replays_and_the_last_line_repeats_the_run(played):
    save(flood())
    session = played("kill n4@1 end@2")
    session.press(":set f\t")
    session.wait_for("now 9")
    session.press("1\r")
    session.wait_for("3 of 4 have it")
    session.assert_quits()
    command = re.search(r"gossip-tui (--.*)", session.output.decode())[1]
    screen = printed(*shlex.split(command)).stdout
    assert "fanout=1" in screen
    assert "3 of 4 have it" in screen


def test_an_exported_session_asks_for_its_file_and_notices_a_change(played):
    save(flood())
    session = played("kill n4@1 end@2")
    session.press(":export run.json\r")
    session.wait_until(pathlib.Path("run.json").exists, "the export")
    repeated = printed("--scenario", "run.json", "--protocol", "mine.py")
    assert (repeated.returncode, repeated.stderr) == (0, "")
    session.assert_quits()
    save(flood() + "open('started', 'w').close()\n")
    assert "--protocol mine.py" in printed("--scenario", "run.json").stderr
    assert printed("race", "run.json", "ring").returncode == 2
    assert not pathlib.Path("started").exists()
    assert "has changed" in printed("--scenario", "run.json", "--protocol", "mine.py").stderr


def test_a_typed_file_gets_no_anti_entropy_and_can_be_saved_in_a_race(dashboard):
    save(flood())
    session = dashboard("--topology", "line", "--node-count", "5")
    session.press(":protocol mine.py\r")
    session.wait_for("new run: protocol mine.py")
    session.press("p")
    session.wait_for("partitioned: p or 0 heals")
    assert "anti-entropy" not in session.text
    session.press(":race ring\r")
    session.wait_for("the same value in both")
    save(flood("raise ValueError('in the race')"))
    session.wait_for("ValueError: in the race")
    save(flood())
    session.wait_for_absence("ValueError")
    session.assert_quits()


def test_a_race_starts_one_value_although_its_request_waits_behind_messages(folder):
    save(
        FLOOD.replace("self.seen = 0", "self.seen = 0; self.after(0.09, 'greet')")
        + "\n    def on_greet(self): self.send(0, 'hello')\n"
        + "\n    def on_hello(self, message): pass\n"
    )
    screen = printed("race", "mine.py", "grid", "--speed", "0.1", "--at", "400ms").stdout
    assert screen.splitlines()[0].endswith("value 0")


def test_keys_answer_and_q_ends_python_while_a_handler_never_returns(played):
    save(flood())
    session = played("end@1")
    # No signal handler of Python interrupts this sum.
    save(
        flood("import os, itertools; os.symlink(str(os.getpid()), 'pid'); sum(itertools.repeat(0))")
    )
    session.wait_until(pathlib.Path("pid").is_symlink, "the handler")
    session.press(":still here")
    session.wait_for(":still here")
    session.press_escape()
    session.assert_quits()
    status = ["ps", "-o", "stat=", "-p", str(pathlib.Path("pid").readlink())]
    session.wait_until(
        lambda: subprocess.run(status, capture_output=True, check=False).stdout.strip()[:1] in b"Z",
        "the end of Python",
    )


def test_the_recorded_curves_are_exported_beside_the_statistics(played):
    save(flood('self.record("at", self.id)'))
    session = played("end@1")
    session.press("e")
    session.wait_for("gossip-1-curves.csv")
    rows = pathlib.Path("gossip-1-curves.csv").read_text().splitlines()
    assert rows[0] == "seconds,metric,value"
    assert {"0,at.count,1", "1,at.count,5", "1,at.variance,2"} <= set(rows)


def test_a_warning_is_shown_without_the_log(dashboard):
    save(flood("self.random.seed(7)"))
    dashboard(*LINE).wait_for("seed() lasts only")


def test_a_slow_key_shows_progress_and_q_keeps_the_commands(played):
    save(flood("import itertools; value and sum(itertools.repeat(0))"))
    session = played("kill n4@0.5 end@1")
    session.press(":broadcast n0\r}")
    session.wait_for("still computing")
    first = session.text
    session.wait_until(lambda: session.text != first, "the progress")
    session.assert_quits()
    assert "kill n4@0.5" in session.text.replace("\n", "")


def test_the_chart_of_a_recorded_number_has_its_mean_as_a_curve():
    save(
        "from gossip_lab import Node\n"
        "class Fading(Node):\n"
        "    def on_start(self): self.record('lit', 1); self.after(self.id / 10, 'fade')\n"
        "    def on_fade(self): self.record('lit', 0)\n"
    )
    lines = printed("mine.py", "--rate", "0", "--do", "end@2.4").stdout.splitlines()
    top = next(row for row, line in enumerate(lines) if "mean and range" in line)
    bottom = next(row for row in range(top, len(lines)) if re.search(r" 0┤", lines[row]))
    left = lines[top].index("lit ──")
    rows = [
        row
        for column in range(left, 120)
        for row in range(top, bottom + 1)
        if lines[row][column : column + 1] in ("▀", "▄", "█")
    ]
    # One cell in each column, from the top to the bottom.
    assert rows == sorted(rows)
    assert (rows[0], rows[-1]) == (top + 1, bottom)
