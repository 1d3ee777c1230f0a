"""scripts/run and scripts/install, with stand-ins for the build."""

import os
import pathlib
import re
import shutil
import subprocess

import pytest


def test_a_silent_build_succeeds_with_the_bash_of_macos(project, stand_in, start_in_terminal):
    stand_in("uname", "echo Darwin")
    stand_in("gossip-tui-quick", "echo the dashboard runs")
    # It is silent until `read` has timed out.
    os.mkfifo("timed-out")
    stand_in("swift", f"""case "$*" in
        --version) echo 'Apple Swift version 6.2' ;;
        *--show-bin-path) echo {project}/bin ;;
        *) cat timed-out; echo '[1/9] Compiling Text File.swift' ;;
        esac""")
    # In bash 3.2, the status after a time-out is 1.
    pathlib.Path("old-read").write_text("""read() {
        builtin read "$@" && return
        [[ ${has_timed_out-} ]] || : >timed-out
        has_timed_out=1
        return 1
    }""")
    session = start_in_terminal("scripts/run", environment={"BASH_ENV": f"{project}/old-read"})
    session.wait_for("the dashboard runs")


def build_with(project, stand_in):
    """Puts a Swift into PATH whose programs print their names and arguments."""
    stand_in("uname", "echo Darwin")
    for name in ("gossip-tui", "gossip-tui-quick"):
        stand_in(name, f'echo {name} "$@"')
    stand_in("swift", f"""case "$*" in
        --version) echo 'Apple Swift version 6.2' ;;
        *--show-bin-path) echo {project}/bin ;;
        esac""")


def run(*arguments):
    return subprocess.check_output(["scripts/run", *arguments], text=True).strip()


@pytest.mark.parametrize("arguments, passed", [
    (["--optimized", "wave"], "wave"), (["test", "-w", "echo"], "test -w echo"),
    (["--replay=store"], "--replay=store")])
def test_the_quick_build_serves_until_an_optimized_one_is_needed(
        project, stand_in, arguments, passed):
    build_with(project, stand_in)
    assert run("lesson") == "gossip-tui-quick lesson"
    assert run(*arguments) == f"gossip-tui {passed}"
    assert run("lesson") == "gossip-tui lesson"
    os.utime(".build/programs/gossip-tui.built", (0, 0))
    assert run("lesson") == "gossip-tui-quick lesson"


def test_the_help_adds_the_option_of_the_script(project, stand_in):
    build_with(project, stand_in)
    program, script = run("--help").split("\n", 1)
    assert program == "gossip-tui-quick --help"
    assert "--optimized" in script


def test_the_countdown_follows_the_pace_of_the_build(project):
    # Each step takes a second on a clock that `read` moves.
    script = r"""source scripts/build.sh
        unset SECONDS; SECONDS=0
        read() { SECONDS=$((SECONDS + 1)); builtin read "$@" || { SECONDS=0; false; }; }
        { echo 'Building for debugging...'; echo '[0/50] Write sources'
          for step in {2..300}; do echo "[$step/$((step + 20))] Compiling Engine File.swift"; done
        } | show_progress 600"""
    shown = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=True)
    left = [int(number) for number in re.findall(r"about (\d+) s left", shown.stderr)]
    assert "99 s so far" in shown.stderr
    assert left == list(range(500, 299, -1))


def install(page, status=0):
    """Installs an archive that has the programs and one manual page. Returns the lines printed."""
    files = ["./bin/gossip-lab", "./bin/gossip-tui", "./bin/maelstrom-broadcast", f"./{page}",
             "./share/gossip-tui/files"]
    package = pathlib.Path("scripts/package")
    package.write_text(f"""#!/bin/sh
        set -e
        rm -rf packed; mkdir -p packed/bin packed/share/gossip-tui; cd packed
        echo {page} >bin/gossip-tui; touch {page}
        ln -s gossip-tui bin/gossip-lab; ln bin/gossip-tui bin/maelstrom-broadcast
        printf '%s\\n' {" ".join(files)} >share/gossip-tui/files
        cd ..; tar -czf packed.tar.gz packed; echo packed.tar.gz""")
    ended = subprocess.run(
        ["scripts/install", "--prefix", "home"], capture_output=True, text=True, check=False)
    assert ended.returncode == status, ended.stderr
    return ended.stderr.splitlines()


def test_the_program_is_installed_once_under_three_names(project):
    said = install("page.1")
    assert [line.split()[0] for line in said] == ["installed:", "to", "to"]
    assert os.path.islink("home/bin/gossip-lab")
    assert not os.path.islink("home/bin/maelstrom-broadcast")
    assert os.path.samefile("home/bin/maelstrom-broadcast", "home/bin/gossip-tui")


def test_installing_again_replaces_files_and_does_not_write_into_them(project):
    install("old.1")
    with open("home/bin/gossip-tui", encoding="utf-8") as running:
        install("new.1")
        assert running.read() == "old.1\n"
    assert pathlib.Path("home/bin/maelstrom-broadcast").read_text() == "new.1\n"
    assert sorted(os.listdir("home")) == ["bin", "new.1", "share"]


SOLUTION = "#!/bin/sh\n: >was-started\n"


def write(path, text):
    path = pathlib.Path("home", path)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def install_without_checksums():
    """Leaves what the script of version 0.15.0 did."""
    write("bin/gossip-tui", "\0Watch values spread through a gossiping cluster. Press ?\0")
    os.symlink("gossip-tui", "home/bin/gossip-lab")
    os.link("home/bin/gossip-tui", "home/bin/maelstrom-broadcast")
    write("old.1", "")
    files = "bin/gossip-lab bin/gossip-tui bin/maelstrom-broadcast old.1 share/gossip-tui/files"
    write("share/gossip-tui/files", "".join(f"./{file}\n" for file in files.split()))


def contents():
    return {path: path.read_bytes() for path in pathlib.Path("home").rglob("*") if path.is_file()}


def test_an_installation_without_checksums_is_replaced(project):
    install_without_checksums()
    install("new.1")
    assert pathlib.Path("home/bin/maelstrom-broadcast").read_text() == "new.1\n"
    assert not os.path.exists("home/old.1")


@pytest.mark.parametrize("name", ["gossip-lab", "gossip-tui", "maelstrom-broadcast"])
@pytest.mark.parametrize("earlier", [None, "with checksums", "without checksums"])
def test_a_foreign_program_stops_the_installation_before_the_build(project, earlier, name):
    if earlier == "with checksums":
        install("old.1")
        shutil.rmtree("packed")
    elif earlier:
        install_without_checksums()
    write(f"bin/{name}", SOLUTION)
    before = contents()

    assert f"  {project}/home/bin/{name}" in install("new.1", status=1)
    assert contents() == before
    assert not os.path.exists("packed") and not os.path.exists("was-started")


def test_a_foreign_file_that_only_the_archive_reveals_stops_the_installation(project):
    install("old.1")
    write("new.1", "my notes")
    before = contents()
    assert f"  {project}/home/new.1" in install("new.1", status=1)
    assert contents() == before


def test_uninstalling_keeps_a_program_that_has_replaced_ours(project):
    remedy = install("page.1")[-1].removeprefix("to remove them: ")
    write("bin/maelstrom-broadcast", SOLUTION)
    subprocess.run(["sh", "-c", remedy], check=True)
    assert contents() == {pathlib.Path("home/bin/maelstrom-broadcast"): SOLUTION.encode()}
