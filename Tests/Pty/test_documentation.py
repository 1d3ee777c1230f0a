"""The commands and pictures of the README, the guides and the reference.

The commands are the lines of sh blocks, and the dashboard's commands that begin a row of a table.
A comment such as `# exit status 1` announces a failure.
"""

import os
import pathlib
import re
import shlex
import shutil
import subprocess
import xml.etree.ElementTree

import pytest

from programs import DASHBOARD, LABORATORY, NODE, PATIENCE, ROOT

PAGES = [
    ROOT / "README.md", *sorted(ROOT.glob("docs/guides/*.md")),
    *sorted(ROOT.glob("docs/reference/*.md"))]
TEXT = "\n".join(page.read_text(encoding="utf-8") for page in PAGES)


def one_line(text):
    """Returns `text` without line breaks, of which a backslash hides some."""
    return " ".join(text.replace("\\\n", " ").split())


def commands():
    """Returns each command once, in order."""
    blocks = re.findall(r"^```sh\n(.*?)^```", TEXT, re.MULTILINE | re.DOTALL)
    lines = "".join(blocks).replace("\\\n", " ").splitlines()
    lines += re.findall(r"^\| `(gossip-tui [^`]+)` \|", TEXT, re.MULTILINE)
    found = [one_line(re.sub(r"(^|\s+)# .*$", "", line)) for line in lines]
    return [command for command in dict.fromkeys(found) if command]


def opens_a_screen(command):
    is_dashboard = command.startswith(("gossip-tui", "scripts/run"))
    return is_dashboard and not re.search("--(print|help)", command)


def seeded(command):
    """Gives the tester a seed, which it would otherwise draw."""
    return command if "--seed" in command else command.replace(" test ", " test --seed 5 ", 1)


def draws_the_chart(command):
    """Returns true if the command draws one of the pictures that the pages show."""
    return " --svg " in command and (ROOT / "docs/pictures" / command.split(" --svg ")[1]).exists()


# The other one runs these tests.
COMMANDS = [command for command in commands() if command != "scripts/test"]
PRINTING = [
    command for command in COMMANDS if not opens_a_screen(command) and not draws_the_chart(command)]
# They run nodes in real time.
LONG = [command for command in PRINTING if " test " in command]
STATUSES = {
    one_line(command): int(status) for command, status in
    re.findall(r"^(.*) # exit status (\d+)$", TEXT.replace("\\\n", " "), re.MULTILINE)}
# What a page shows as the output of a command.
SHOWN = {
    one_line(command): output for command, output in
    re.findall(r"<!-- picture: (.*?) -->\n```text\n(.*?)```\n", TEXT, re.DOTALL)}


@pytest.fixture
def copy(folder, monkeypatch):
    """A copy of the repository in which everything is built already, and installed on PATH."""
    for name in ("docs", "scripts"):
        shutil.copytree(ROOT / name, name)
    for name in ("Package.swift", "Sources"):
        os.symlink(ROOT / name, name)
    programs = {"gossip-tui": DASHBOARD, "gossip-lab": LABORATORY, "maelstrom-broadcast": NODE}
    for name, program in programs.items():
        write_program(f".build/programs/{name}", f'exec {program} "$@"')
        write_program(f"bin/{name}", f'exec {program} "$@"')
        # The mark of a build after the last change.
        pathlib.Path(f".build/programs/{name}.built").touch()
    write_program(".build/programs/quick/maelstrom-broadcast", f'exec {NODE} "$@"')
    pathlib.Path(".build/programs/quick/maelstrom-broadcast.built").touch()
    write_program("bin/swift", 'echo "Swift version 6.2"')
    monkeypatch.setenv("PATH", f"{folder}/bin:{os.environ['PATH']}")


def write_program(path, command):
    program = pathlib.Path(path)
    program.parent.mkdir(parents=True, exist_ok=True)
    program.write_text(f"#!/bin/sh\n{command}\n")
    program.chmod(0o755)


def test_the_readme_opens_with_the_two_scripts():
    assert commands()[:2] == ["scripts/run", "scripts/test"]


@pytest.mark.parametrize("command", [
    *(pytest.param(command, marks=pytest.mark.long) for command in LONG),
    *(command for command in PRINTING if command not in LONG),
])
def test_a_command_succeeds_and_prints_what_the_page_shows(copy, command):
    ended = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", seeded(command)], stdin=subprocess.DEVNULL,
        capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert ended.returncode == STATUSES.get(command, 0), ended.stderr
    assert ended.stdout.strip() != ""
    assert ended.stdout == SHOWN.get(command, ended.stdout)


@pytest.mark.long
@pytest.mark.parametrize("page", ["README.md", "docs/guides/maelstrom.md"])
def test_the_way_to_maelstrom_needs_no_program_on_the_path(copy, folder, page):
    for name in ("gossip-tui", "gossip-lab", "maelstrom-broadcast"):
        os.remove(f"bin/{name}")
    # The laboratory takes Maelstrom's options, and stands in for it.
    write_program("elsewhere/maelstrom", f'exec {LABORATORY} "$@"')

    text = (ROOT / page).read_text(encoding="utf-8").replace("\\\n", " ")
    script = "\n".join(
        f"(cd elsewhere; {seeded(line)} --seed 5)" if " test " in line else line
        for line in re.findall(r"^\$ (.*)", text, re.MULTILINE))
    said = subprocess.check_output(
        ["bash", "-euc", script], env=os.environ | {"HOME": str(folder)}, text=True,
        timeout=PATIENCE)
    assert len(re.findall("^VALID", said, re.MULTILINE)) == script.count(" test ") > 0


@pytest.mark.parametrize("command", filter(opens_a_screen, COMMANDS))
def test_a_command_opens_the_dashboard(copy, start_in_terminal, command):
    session = start_in_terminal(*shlex.split(seeded(command)))
    session.wait_until(
        lambda: session.emulator.shows_alternate_screen
        and re.search("[0-9] nodes|of 25|All values:", session.text),
        "the cluster on the screen")
    session.assert_quits()


def test_every_output_on_a_page_has_its_command():
    assert len(SHOWN) == TEXT.count("<!-- picture") > 0
    assert set(SHOWN) <= set(PRINTING)


# Pictures.


PICTURES = sorted(path.stem for path in (ROOT / "docs/pictures").iterdir())


# One picture shows a failure being shrunk, which has the lowest priority and needs idle CPUs.
@pytest.mark.parametrize("name", [
    pytest.param(name, marks=pytest.mark.alone if name == "save" else pytest.mark.long)
    for name in PICTURES])
def test_the_script_draws_a_picture_as_the_manual_has_it(name):
    programs = {"GOSSIP_TUI": DASHBOARD, "GOSSIP_LAB": LABORATORY, "MAELSTROM_BROADCAST": NODE}
    ended = subprocess.run(
        [ROOT / "scripts/pictures", "drawn", name], env=os.environ | programs, capture_output=True,
        text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    assert os.listdir("drawn") == [f"{name}.svg"]

    # Not compared by assert, which would take hours to describe a difference.
    drawn = pathlib.Path(f"drawn/{name}.svg").read_bytes()
    is_same = drawn == (ROOT / f"docs/pictures/{name}.svg").read_bytes()
    assert is_same, f"docs/pictures/{name}.svg is not what scripts/pictures draws"


def test_the_manual_has_every_picture_of_the_script():
    script = (ROOT / "scripts/pictures").read_text(encoding="utf-8")
    assert sorted(re.findall(r"^picture (\S+)", script, re.MULTILINE)) == PICTURES
    root = xml.etree.ElementTree.parse(ROOT / "docs/pictures/dashboard.svg").getroot()
    assert "GossipTUI" in "".join(root.itertext())


@pytest.mark.parametrize("command", list(filter(draws_the_chart, COMMANDS)))
def test_the_chart_is_what_the_command_above_it_draws_and_says_what_its_description_says(command):
    options, name = command.split(" ", 1)[1].split(" --svg ")
    # The script draws all pictures, and another test compares them.
    assert options in one_line((ROOT / "scripts/pictures").read_text(encoding="utf-8"))
    words = re.search(rf"!\[(.*?)\]\(\.\./pictures/{name}\)", TEXT)[1]
    assert words in (ROOT / "docs/pictures" / name).read_text(encoding="utf-8")
