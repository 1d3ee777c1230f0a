"""The dashboard with a configuration file."""

import re
import subprocess

import pytest

from programs import DASHBOARD, PATIENCE, ROOT

ESCAPE, CTRL_C, CTRL_P = "\x1b", "\x03", "\x10"


@pytest.fixture
def configuration(folder, monkeypatch):
    """The path of the usual file, in a folder that is still empty."""
    monkeypatch.setenv("XDG_CONFIG_HOME", str(folder))
    (folder / "gossip-tui").mkdir()
    return folder / "gossip-tui/config.toml"


@pytest.fixture
def example():
    """The example file in the guide."""
    guide = (ROOT / "docs/reference/configuration.md").read_text(encoding="utf-8")
    return re.search(r"```toml\n(.*?)```", guide, re.DOTALL).group(1)


def printed(*options):
    """Returns the screen that the dashboard prints."""
    return subprocess.run(
        [DASHBOARD, "--print", "100x30", *options], capture_output=True, text=True,
        timeout=PATIENCE, check=True).stdout


def test_the_example_of_the_guide_is_obeyed(dashboard, configuration, example):
    configuration.write_text(example)
    session = dashboard(environment={"XDG_CONFIG_HOME": str(configuration.parents[1])})
    # Block glyphs have another play symbol, and the preset has 100 operations per second.
    session.wait_for("► x1 ")
    for text in ("heap", "100 requests/s", "p pause", "P Ctrl-P partition"):
        session.wait_for(text)
    session.press("p")
    session.wait_for("‖ x1 ")
    session.press(CTRL_P)
    session.wait_for("2 parts")
    session.press("?")
    session.wait_for("Partitions, after C")
    session.press(CTRL_C)
    session.assert_ends(0)


def test_the_command_line_wins(dashboard, configuration):
    configuration.write_text(
        'speed = 5\nglyphs = "ascii"\nscenario = "--topology heap --node-count 9"')
    session = dashboard(
        "--speed", "2", "--glyphs", "blocks", "--node-count", "16",
        environment={"XDG_CONFIG_HOME": str(configuration.parents[1])})
    for text in ("► x2 ", "n15", "heap"):
        session.wait_for(text)


@pytest.mark.parametrize("line, error", [
    ("them = 3", "there is no 'them' in a configuration: did you mean 'theme'?"),
    # The terminal does not obey what the file has in it.
    ('theme = "\x1b[2J"', "'theme' is \"\\u{1b}[2J\": it must be one of"),
], ids=["unknown name", "control character"])
def test_a_mistake_is_named_before_there_is_a_screen(
        start_in_terminal, configuration, line, error):
    configuration.write_text(f"speed = 1\n{line}\n")
    session = start_in_terminal(
        DASHBOARD, environment={"XDG_CONFIG_HOME": str(configuration.parents[1])})
    session.assert_ends(2)
    assert session.output.decode().startswith(f"gossip-tui: {configuration}:2: {error}")
    assert b"\x1b" not in session.output


def test_printing_obeys_only_a_file_that_is_named(configuration, example):
    plain = printed("--no-config")
    configuration.write_text(example)
    assert printed() == plain
    named = printed("--config", str(configuration))
    for text in ("heap", "P Ctrl-P partition", "► x1 "):
        assert text in named


def test_the_file_may_be_a_pipe():
    ended = subprocess.run(
        ["bash", "-c", f"'{DASHBOARD}' --print 80x24 --config <(echo 'speed = 5')"],
        capture_output=True, text=True, timeout=PATIENCE, check=True)
    assert "x5 " in ended.stdout
