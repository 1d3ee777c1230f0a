"""The files that the dashboard must not lose, and those that it may replace."""

import os
import pathlib

import pytest

from programs import DASHBOARD


@pytest.mark.parametrize(("name", "block_limit", "left_over"), [
    ("talk.cast", 0, []), ("talk.cast", 100, ["talk.cast.part"]), ("talk.svg", 0, [])])
def test_a_recording_without_room_leaves_the_earlier_one(
    dashboard, start_in_terminal, name, block_limit, left_over
):
    dashboard("--record", name).assert_quits()
    earlier = pathlib.Path(name).read_bytes()

    session = start_in_terminal(
        "sh", "-c", f"ulimit -f {block_limit} && exec {DASHBOARD} --record {name} --speed 100")
    session.wait_for("recording stopped" if name.endswith(".cast") else "GossipTUI")
    session.press("q")
    session.assert_ends(70)
    assert "was not written: File too large" in session.text
    assert pathlib.Path(name).read_bytes() == earlier
    assert sorted(os.listdir()) == [name, *left_over]


def test_a_session_is_saved_over_the_one_that_was_opened(dashboard):
    for options in ([], ["--scenario", "run.json"]):
        session = dashboard(*options)
        session.press(":export run.json\r")
        session.wait_for("wrote run.json")
        session.assert_quits()


def test_an_export_and_a_recording_keep_the_mode_of_the_files_that_they_replace(dashboard):
    paths = [pathlib.Path("run.json"), pathlib.Path("talk.cast")]
    for path in paths:
        path.touch(0o600)
    session = dashboard("--record", "talk.cast")
    session.press(":export run.json\r")
    session.wait_for("wrote run.json")
    session.assert_quits()
    for path in paths:
        assert path.stat().st_size > 0
        assert path.stat().st_mode & 0o777 == 0o600


def test_a_recording_goes_into_a_pipe_until_its_reader_leaves(dashboard):
    os.mkfifo("pipe")
    reader = os.open("pipe", os.O_RDONLY | os.O_NONBLOCK)
    session = dashboard("--record", "pipe")
    os.set_blocking(reader, True)
    assert os.read(reader, 10) == b'{"version"'
    os.close(reader)
    session.wait_for("recording stopped: Broken pipe")
    session.press("q")
    session.assert_ends(70)
