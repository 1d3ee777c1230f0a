"""No output damages the file that it replaces, and a stream is written directly."""

import os
import pathlib
import shutil
import stat
import struct
import subprocess
import tempfile

import pytest

from laboratory import LONG_RUN, MANY_RUNS, contents, output, refusal, run, wait_for_lines
from programs import LABORATORY, NODE, PATIENCE

SHORT = ["--node-count", "3", "--time-limit", "1", "--rate", "5"]
TRACE = ["trace", *SHORT]
SWEEP = ["sweep", "--runs", "2", *SHORT]
NOBODY = 65534

needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="only root can act as another user")
each_writer = pytest.mark.parametrize("words, name", [
    ([*TRACE, "--output"], "t"), ([*SWEEP, "--svg"], "t.svg"), ([*SWEEP, "--output"], "t.ndjson"),
], ids=["trace", "chart", "sweep"])


def mode(path):
    return stat.S_IMODE(os.stat(path).st_mode)


def expected(words, name):
    """Returns what the command writes into a new regular file."""
    output(*words, f"new-{name}")
    text = pathlib.Path(f"new-{name}").read_text()
    os.unlink(f"new-{name}")
    return text


# Regular files.


@each_writer
@pytest.mark.parametrize("kept", [0o600, 0o640, 0o666])
def test_a_new_file_follows_the_umask_and_a_replaced_file_keeps_its_mode(words, name, kept):
    output(*words, name, umask=0o007)
    assert mode(name) == 0o660
    os.chmod(name, kept)
    output(*words, name, umask=0o022)
    assert mode(name) == kept
    assert os.listdir() == [name]


def test_the_files_of_a_test_follow_the_umask():
    run("test", "-w", "broadcast", "--seed", "1", "--bin", NODE, *SHORT, umask=0o002)
    files = [path for path in pathlib.Path("store/latest").rglob("*") if path.is_file()]
    assert {mode(path) for path in files} == {0o664}


def test_the_unfinished_file_is_private_even_if_a_killed_program_left_one(start):
    pathlib.Path("t").touch(0o600)
    pathlib.Path("t.part").touch(0o644)
    with open("t.part") as opened_earlier:
        process = start("trace", *LONG_RUN, "--output", "t")
        wait_for_lines(1, process, "t.part")
        assert mode("t.part") == 0o600
        assert opened_earlier.read() == ""


@pytest.mark.parametrize("rates", [("5", "200"), ("200", "5")], ids=["longer", "shorter"])
def test_hard_links_stay_one_file(rates):
    earlier, later = (["trace", "--time-limit", "1", "--rate", rate] for rate in rates)
    output(*earlier, "--output", "t")
    os.link("t", "other")
    output(*later, "--output", "t")
    assert contents() == dict.fromkeys(["t", "other"], output(*later).encode())


def test_a_cycle_of_symbolic_links_stays():
    os.symlink("t", "t")
    refusal(*TRACE, "--output", "t", says=["symbolic links"])
    assert os.readlink("t") == "t"


@pytest.mark.skipif(not hasattr(os, "setxattr"), reason="this is how Linux stores the list")
def test_an_access_control_list_stays():
    # The owner and one other user may read and write. The mode shows that as 660.
    entries = [(1, 6, -1), (2, 6, NOBODY), (4, 0, -1), (16, 6, -1), (32, 0, -1)]
    access_list = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    pathlib.Path("t").touch()
    try:
        os.setxattr("t", "system.posix_acl_access", access_list)
    except OSError:
        pytest.skip("this file system has no access control lists")
    output(*TRACE, "--output", "t")
    assert os.getxattr("t", "system.posix_acl_access") == access_list
    assert contents() == {"t": output(*TRACE).encode()}


# Other users.


@pytest.fixture
def as_nobody(monkeypatch):
    """Moves to a folder that all may write, and returns the settings to run as another user."""
    with tempfile.TemporaryDirectory() as top:
        os.chmod(top, 0o755)
        # That user may be unable to reach the folder of the build.
        settings = {
            "user": NOBODY, "group": NOBODY, "extra_groups": [],
            "executable": shutil.copy(LABORATORY, top)}
        try:
            is_usable = run("--version", **settings).returncode == 0
        except OSError:
            is_usable = False
        if not is_usable:
            pytest.skip("another user cannot start the program on this machine")
        os.mkdir(f"{top}/shared")
        os.chmod(f"{top}/shared", 0o777)
        with monkeypatch.context() as patch:
            patch.chdir(f"{top}/shared")
            yield settings


@needs_root
def test_root_leaves_a_file_to_its_owner():
    pathlib.Path("t").touch()
    os.chown("t", NOBODY, NOBODY)
    output(*TRACE, "--output", "t")
    assert (os.stat("t").st_uid, os.stat("t").st_gid) == (NOBODY, NOBODY)


@needs_root
def test_a_file_that_the_user_may_not_write_is_refused_before_anything_runs(as_nobody):
    output(*TRACE, "--output", "t", umask=0o022)
    pathlib.Path("t.ndjson").touch(0o644)
    for words in (
        ["trace", *LONG_RUN, "--output", "t"], ["trace", *LONG_RUN, "--output", "t.ndjson"],
        ["sweep", *MANY_RUNS, "--svg", "t.ndjson"], ["sweep", *MANY_RUNS, "--output", "t.ndjson"],
    ):
        refusal(*words, says=["Permission denied"], **as_nobody)


@needs_root
@pytest.mark.parametrize("folder_mode", [0o777, 0o1777, 0o755], ids=oct)
def test_a_writable_file_of_another_user_is_written_in_place(as_nobody, folder_mode):
    output(*TRACE, "--seed", "2", "--output", "t", umask=0)
    os.chmod(".", folder_mode)
    output(*TRACE, "--output", "t", env=os.environ | {"TMPDIR": "/tmp"}, **as_nobody)
    assert contents() == {"t": output(*TRACE).encode()}
    assert (os.stat("t").st_uid, mode("t")) == (0, 0o666)


# A single file that is mounted, as into a container.


@pytest.fixture
def mounted_file(small_disk):
    """The file `t`, which is `disk/t` on a disk of 8 kilobytes."""
    for path in ("t", "disk/t"):
        pathlib.Path(path).touch()
    subprocess.run(["mount", "--bind", "disk/t", "t"], check=True)
    yield pathlib.Path("disk/t")
    subprocess.run(["umount", small_disk.parent / "t"], check=True)


def test_a_mounted_file_is_written_in_place_or_else_the_output_is_kept(mounted_file):
    output(*TRACE, "--output", "t")
    assert mounted_file.read_text() == output(*TRACE)
    assert sorted(os.listdir()) == ["disk", "t"]

    too_long = ["trace", "--time-limit", "1"]
    ended = run(*too_long, "--output", "t")
    assert ended.returncode == 2
    assert f"No space left on device; what was written is in '{os.getcwd()}/t.part'" in ended.stderr
    assert pathlib.Path("t.part").read_text() == output(*too_long)
    assert mounted_file.read_text() == output(*TRACE)


# Streams.


@each_writer
@pytest.mark.parametrize("path", ["-", "/dev/stdout", "/dev/fd/1"])
def test_standard_output_gets_the_output_and_nothing_else(words, name, path):
    text = expected(words, name)
    assert output(*words, path) == text

    pathlib.Path("all").write_text("earlier\n")
    with open("all", "a") as appended:
        output(*words, path, stdout=appended)
    assert contents() == {"all": f"earlier\n{text}".encode()}


def test_a_report_prints_only_its_chart():
    output(*SWEEP, "--output", "runs.ndjson", "--svg", "t.svg")
    assert output("report", "runs.ndjson", "--svg", "-") == pathlib.Path("t.svg").read_text()


@each_writer
def test_an_inherited_descriptor_is_written_at_its_position(words, name):
    with open("all", "w") as file:
        print("earlier", file=file, flush=True)
        output(*words, f"/dev/fd/{file.fileno()}", pass_fds=[file.fileno()])
        print("later", file=file)
    assert pathlib.Path("all").read_text() == f"earlier\n{expected(words, name)}later\n"


@each_writer
def test_a_named_pipe_and_a_device_are_written_directly(start, words, name):
    text = expected(words, name)
    os.mkfifo(name)
    process = start(*words, name)
    assert pathlib.Path(name).read_text() == text
    assert process.wait(PATIENCE) == 0

    output(*words, "/dev/null")
    assert pathlib.Path(name).is_fifo() and pathlib.Path("/dev/null").is_char_device()


def test_a_sweep_prints_a_table_in_place_of_its_lines():
    assert output(*SWEEP, "--output", "-", "--format", "csv") == output(*SWEEP, "--format", "csv")


@pytest.mark.parametrize("words, part", [
    (["sweep", *MANY_RUNS, "--output", "-", "--svg", "/dev/stdout"], "both standard output"),
    (["sweep", *MANY_RUNS, "--output", "-", "--format", "text"], "both need standard output"),
    (["sweep", *MANY_RUNS, "--svg", "-", "--format", "csv"], "both need standard output"),
    (["report", "runs.ndjson", "--svg", "-", "--format", "csv"], "both need standard output"),
    (["sweep", *MANY_RUNS, "--output", "-", "--list-jobs"], "not a regular file"),
    (["sweep", *MANY_RUNS, "--svg", "/dev/fd/9"], "not open for writing"),
], ids=lambda words: " ".join(words) if isinstance(words, list) else "")
def test_a_stream_that_cannot_be_used_is_refused_before_anything_runs(words, part):
    refusal(*words, says=[part])


def test_a_store_is_never_a_folder_called_dash():
    ended = run("test", "-w", "broadcast", "--seed", "1", "--bin", NODE, "--store", "-")
    assert "'-' is standard output" in ended.stderr
    assert contents() == {}
