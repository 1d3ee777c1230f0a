"""The archive of scripts/package: what is in it, and that it runs on a system with nothing else.

ARCHIVE names it. The tests need the right to mount, as root or in a namespace of their own.
"""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import pytest

from programs import LABORATORY, PATIENCE, ROOT

if sys.platform == "darwin":
    pytest.skip("macOS has no namespaces", allow_module_level=True)
if "ARCHIVE" not in os.environ:
    pytest.skip("ARCHIVE names no archive", allow_module_level=True)

ARCHIVE = pathlib.Path(os.environ["ARCHIVE"])
PROGRAMS = ("gossip-tui", "gossip-lab", "maelstrom-broadcast")

# An empty root has only the archive, /dev and /proc. The mounts end with the process.
ENTER = 'mount --rbind /dev "$0/dev" && mount --rbind /proc "$0/proc" && exec chroot "$0" "$@"'


@pytest.fixture(scope="module")
def unpacked():
    """The folder of the archive, alone in a folder that can be the root of a system."""
    with tempfile.TemporaryDirectory(prefix="archive-") as root:
        subprocess.run(["tar", "-xzf", ARCHIVE, "-C", root], check=True)
        (folder,) = pathlib.Path(root).iterdir()
        for name in ("dev", "proc"):
            os.mkdir(f"{root}/{name}")
        yield folder


@pytest.fixture
def inside(unpacked):
    def inside(program, *arguments):
        """Returns the command that runs a program in the empty root."""
        rights = [] if os.geteuid() == 0 else ["--map-root-user"]
        return ["unshare", *rights, "--mount", "--", "sh", "-c", ENTER, str(unpacked.parent),
                f"/{unpacked.name}/bin/{program}", *arguments]
    return inside


def output(command):
    return subprocess.run(
        command, capture_output=True, text=True, timeout=PATIENCE, check=True).stdout


def test_it_is_small():
    assert ARCHIVE.stat().st_size < 20_000_000


@pytest.mark.parametrize("program", PROGRAMS)
def test_each_program_says_what_it_is(inside, program):
    commit = output(["git", "-C", str(ROOT), "describe", "--always", "--exclude", "*"]).strip()
    version = output(inside(program, "--version")).strip()
    assert re.fullmatch(rf"[\d.]+ \({commit}(-dirty)?\)", version)
    assert f"gossip-tui-{version.split()[0]}-" in ARCHIVE.name
    help_text = output(inside(program, "--help"))
    assert program in help_text
    # Two screens of 24 lines.
    assert len(help_text.splitlines()) <= 48


@pytest.mark.parametrize("name", [
    "gossip-tui.1", "gossip-tui-test.1", "gossip-lab-run.1", "maelstrom-broadcast.1"])
def test_manuals_have_the_options(unpacked, name):
    assert "latency" in output(["zcat", str(unpacked / f"share/man/man1/{name}.gz")])


@pytest.mark.parametrize("program", PROGRAMS)
def test_completions_have_the_options(unpacked, program):
    share = unpacked / "share"
    bash = share / "bash-completion/completions" / program
    subprocess.run(["bash", "-n", bash], check=True)
    for completions in (bash, share / f"zsh/site-functions/_{program}",
                        share / f"fish/vendor_completions.d/{program}.fish"):
        assert "latency" in completions.read_text(encoding="utf-8")


def test_everything_that_is_linked_in_has_its_licence(unpacked):
    names = os.listdir(unpacked / "share/doc/gossip-tui")
    for library in ("swift-argument-parser", "swift-collections", "swift-system",
                    "libncurses-dev", "libc6-dev"):
        assert f"LICENSE.{library}" in names


@pytest.mark.parametrize("name", [
    "xterm", "xterm-256color", "screen", "screen-256color", "tmux", "tmux-256color", "linux",
    "vt100"])
def test_the_dashboard_moves_in_an_empty_root_in_every_usual_terminal(
        start_in_terminal, inside, name):
    session = start_in_terminal(
        *inside("gossip-tui", "--no-intro"),
        environment={"TERM": name, "LC_ALL": None, "XDG_CONFIG_HOME": None})
    session.wait_for("GossipTUI")
    # The symbols need a locale. Without one, only a multiplexer and the console get ASCII.
    session.wait_for("╭" if name.startswith(("xterm", "vt100")) else "+ cluster")
    session.wait_for("2 of 25 nodes have")
    session.assert_quits()


def test_a_terminal_of_another_kind_is_named(start_in_terminal, inside):
    session = start_in_terminal(*inside("gossip-tui"), environment={"TERM": "wyse60"})
    session.wait_for("TERM=wyse60 is not described")
    session.assert_ends(2)


def test_a_run_is_the_same_as_on_the_machine_that_built_it(inside):
    run = ["run", "--do", "heap@1.5 cut n0-n9|n10-n24@3.25 heal@6 end@12"]
    assert output(inside("gossip-lab", *run)) == output([LABORATORY, *run])


def test_everything_that_is_installed_can_be_removed(folder):
    # The script installs what another one packs, which is done already.
    os.mkdir("scripts")
    for name in ("install", "process.sh"):
        shutil.copy(ROOT / "scripts" / name, "scripts")
    package = pathlib.Path("scripts/package")
    package.write_text(f"#!/bin/sh\necho {ARCHIVE.resolve()}\n")
    package.chmod(0o755)
    # As in a home whose programs are kept elsewhere.
    os.makedirs("home/elsewhere")
    os.symlink("elsewhere", "home/bin")
    said = subprocess.run(
        ["scripts/install", "--prefix", "home"], capture_output=True, text=True, timeout=PATIENCE,
        check=True).stderr
    assert os.access("home/elsewhere/gossip-lab", os.X_OK)
    remedy = re.search(r"to remove them: (.*)", said)[1]
    subprocess.run(["sh", "-c", remedy], check=True)
    assert os.path.islink("home/bin")
    assert [path for path in pathlib.Path("home").rglob("*") if path.is_file()] == []
