"""The wheel of scripts/package: its metadata, and the programs that pipx and uv install from it.

ARCHIVE names the archive, and the wheel is beside it.
"""

import email
import os
import pathlib
import platform
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zipfile

import pytest

from programs import LABORATORY, PATIENCE, ROOT

if "ARCHIVE" not in os.environ:
    pytest.skip("ARCHIVE names no archive", allow_module_level=True)

ARCHIVE = pathlib.Path(os.environ["ARCHIVE"]).resolve()
VERSION = ARCHIVE.name.split("-")[2]
PROGRAMS = ["gossip-lab", "gossip-tui", "maelstrom-broadcast"]
TOOLS = ROOT / ".build/python-wheel/bin"
INSTALLERS = {
    "pipx": [TOOLS / "pipx", "install", "--backend", "pip", "--skip-maintenance"],
    "uv": [TOOLS / "uv", "tool", "install", "--offline", "--python", TOOLS / "python3"],
}

# One worker runs all these tests, so that each installer runs once.
pytestmark = pytest.mark.xdist_group("wheel")
only_on_linux = pytest.mark.skipif(sys.platform != "linux", reason="needs /proc or namespaces")


def output(*command, **settings):
    ended = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, **settings)
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return ended.stdout


@pytest.fixture(scope="module")
def wheel():
    (path,) = ARCHIVE.parent.glob(f"gossip_tui-{VERSION}-*.whl")
    return path


@pytest.fixture(scope="module", params=INSTALLERS)
def installed(request, wheel):
    """The folder for PATH, in a new home where the wheel is installed."""
    with tempfile.TemporaryDirectory(prefix="wheel-") as temporary:
        home = pathlib.Path(temporary).resolve()
        environment = {
            name: value for name, value in os.environ.items()
            if not name.startswith(("XDG_", "PIPX_", "UV_"))}
        environment |= {"HOME": str(home), "PIP_NO_INDEX": "1"}
        output(*INSTALLERS[request.param], wheel, env=environment, cwd=home)
        yield home / ".local/bin"


# The file.


def test_it_is_hardly_larger_than_the_archive(wheel):
    assert wheel.stat().st_size < 1.1 * ARCHIVE.stat().st_size


def test_twine_accepts_it(wheel):
    assert "PASSED" in output(TOOLS / "twine", "check", "--strict", wheel)


@only_on_linux
def test_a_wheel_of_static_programs_is_for_every_linux_of_its_architecture(wheel):
    # The test in an empty root shows that they are static.
    assert wheel.stem.split("-")[2:4] == ["py3", "none"]
    assert set(wheel.stem.split("-")[4].split(".")) == {
        f"{name}_{platform.machine()}"
        for name in ("manylinux2014", "manylinux_2_17", "musllinux_1_1")}


def test_it_has_all_licences_of_the_archive(wheel):
    with tarfile.open(ARCHIVE) as archive:
        expected = {
            os.path.basename(member.name): archive.extractfile(member).read()
            for member in archive if "/share/doc/gossip-tui/LICENSE" in member.name}
    info = zipfile.Path(wheel, f"gossip_tui-{VERSION}.dist-info/")
    names = email.message_from_bytes((info / "METADATA").read_bytes()).get_all("License-File")
    assert {name: (info / "licenses" / name).read_bytes() for name in names} == expected
    assert "LICENSE.swift-argument-parser" in names


def test_it_has_the_kit_with_its_types(wheel):
    kit = ROOT / "Sources/ProtocolFiles/Kit/gossip_lab"
    packed = {path.name: path.read_bytes() for path in zipfile.Path(wheel, "gossip_lab/").iterdir()}
    assert packed == {path.name: path.read_bytes() for path in kit.glob("[!.]*.*")}
    assert {"py.typed", "testing.py"} <= packed.keys()


def test_a_virtual_environment_has_the_kit_and_runs_a_protocol_file(wheel, folder):
    uv = [TOOLS / "uv", "--offline", "--no-cache"]
    output(*uv, "venv", "--python", TOOLS / "python3", "venv")
    output(*uv, "pip", "install", "--python", "venv", wheel)
    shutil.copy(ROOT / "docs/examples/protocols/flood.py", folder)
    test = (
        "from flood import Flood; from gossip_lab.testing import Driver; "
        "print([sent.peer for sent in Driver(Flood, neighbors=[1, 5]).broadcast(0)])")
    assert output("venv/bin/python", "-c", test) == "[1, 5]\n"
    # The environment has the only Python.
    report = output(
        "venv/bin/gossip-lab", "run", "--protocol", "flood.py", "--time-limit", "1",
        env={"VIRTUAL_ENV": str(folder / "venv"), "PATH": str(folder)})
    assert "56.00 per broadcast" in report


# The installed programs.


def test_three_programs_are_installed_and_each_says_what_it_is(installed):
    assert sorted(os.listdir(installed)) == PROGRAMS
    for program in PROGRAMS:
        assert output(installed / program, "--version").split()[0] == VERSION
        assert f"USAGE: {program}" in output(installed / program, "--help")


def test_the_manual_and_its_examples_are_where_the_manual_says(installed, folder):
    page = (ROOT / "docs/guides/install.md").read_text(encoding="utf-8")
    (command,) = re.findall(r"^\$ (cp .*)", page, re.MULTILINE)
    output("sh", "-c", command, env={"PATH": f"{installed}:{os.environ['PATH']}"})
    assert (folder / "docs/guides/install.md").read_text(encoding="utf-8") == page
    assert os.access(folder / "docs/examples/node.py", os.X_OK)


def test_the_dashboard_runs(installed, start_in_terminal):
    session = start_in_terminal(installed / "gossip-tui")
    session.wait_for("25 nodes, 40 links")
    session.press("t")
    session.wait_for("25 nodes, 48 one-way links")
    session.assert_quits()


def test_a_run_is_the_same_as_before_packing(installed):
    run = ["run", "--do", "heap@1.5 cut n0-n9|n10-n24@3.25 heal@6 end@12"]
    assert output(installed / "gossip-lab", *run) == output(LABORATORY, *run)


@pytest.mark.parametrize("resolve", [str, os.path.realpath], ids=["link", "target"])
def test_the_node_passes_challenge_3b(installed, resolve):
    # Maelstrom starts the target of a symbolic link.
    node = resolve(installed / "maelstrom-broadcast")
    report = output(
        installed / "gossip-lab", "test", "--challenge", "3b", "--seed", "5", "--bin", node)
    assert report.startswith("challenge 3b passed")
    assert "5: n0 n1 n2 n3 n4" in report


@only_on_linux
def test_the_node_ignores_the_same_signals_as_without_the_launcher(installed):
    def ignored_signals(executable):
        with subprocess.Popen(
                ["maelstrom-broadcast"], executable=executable, stdin=subprocess.PIPE,
                stdout=subprocess.PIPE, text=True) as node:
            print('{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0",'
                  '"node_ids":["n0"]}}', file=node.stdin, flush=True)
            assert "init_ok" in node.stdout.readline()
            return re.search("SigIgn:.*", pathlib.Path(f"/proc/{node.pid}/status").read_text())[0]

    direct = ignored_signals(installed / "gossip-tui")
    assert ignored_signals(installed / "maelstrom-broadcast") == direct


def test_a_copied_launcher_says_what_it_needs(installed, folder):
    shutil.copy(installed / "gossip-lab", folder)
    ended = subprocess.run(["./gossip-lab"], capture_output=True, text=True, timeout=PATIENCE)
    assert ended.returncode == 127
    assert f"cannot start {folder}/gossip-tui: No such file" in ended.stderr
    assert "Link to it instead" in ended.stderr


@only_on_linux
def test_the_programs_need_no_python_library_or_locale_of_the_system(
        installed, start_in_terminal, folder):
    home = installed.parents[1]
    # An empty root has only the home and /proc. The mounts end with the process.
    enter = (
        'mkdir -p ".$0" proc && mount --bind "$0" ".$0" && mount --rbind /proc proc && '
        'exec chroot . "$@"')
    rights = [] if os.geteuid() == 0 else ["--map-root-user"]
    inside = ["unshare", *rights, "--mount", "--", "sh", "-c", enter, home]
    assert "56.00 per broadcast" in output(*inside, installed / "gossip-lab", "run")
    session = start_in_terminal(
        *inside, installed / "gossip-tui", "--no-intro",
        environment={"LC_ALL": None, "XDG_CONFIG_HOME": None})
    # The symbols need a locale.
    session.wait_for("╭")
    session.assert_quits()
