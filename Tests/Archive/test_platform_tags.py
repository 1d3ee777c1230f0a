"""The wheel's platform tags, for executables of each system and architecture."""

import os
import pathlib
import platform
import shutil
import subprocess
import sys

import pytest

from make_wheel import Executable

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="cross-links with lld")


@pytest.fixture
def llvm_objdump(folder, monkeypatch):
    """Replaces GNU's objdump with LLVM's, which is the one of macOS."""
    program = shutil.which("llvm-objdump")
    if program is None:
        pytest.skip("llvm-objdump is not installed")
    (folder / "objdump").write_text(f'#!/bin/sh\nexec "{program}" "$@"\n')
    (folder / "objdump").chmod(0o755)
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")


def link(*flags, source="int main(void) { return 0; }"):
    subprocess.run(
        ["clang", "-x", "c", "-", "-o", "program", *flags], input=source, text=True, check=True)
    return Executable.read(pathlib.Path("program"))


def test_a_static_executable_runs_with_glibc_and_with_musl(llvm_objdump):
    program = link(
        "--target=aarch64-linux-gnu", "-fuse-ld=lld", "-static", "-nostdlib", "-Wl,-emain")
    assert program.platform_tags == [
        "manylinux2014_aarch64", "manylinux_2_17_aarch64", "musllinux_1_1_aarch64"]


def test_an_executable_that_needs_only_glibc_names_its_newest_symbol():
    # glibc 2.25 added this function. The usual start-up code would need a newer version.
    program = link(
        "-nostartfiles", "-Wl,-emain",
        source="#include <unistd.h>\nint main(void) { return getentropy(0, 0); }")
    assert program.platform_tags == [f"manylinux_2_25_{platform.machine()}"]


def test_an_executable_that_needs_another_library_promises_nothing():
    program = link("-Wl,--no-as-needed", "-lncursesw")
    assert program.platform_tags == [f"linux_{platform.machine()}"]
    assert "libncursesw.so.6" in program.foreign_libraries


@pytest.mark.parametrize("target, tag", [
    ("arm64-apple-macos15.0", "macosx_15_0_arm64"),
    ("x86_64-apple-macos13.3", "macosx_14_0_x86_64"),
])
def test_an_executable_for_macos_names_the_first_major_version_that_runs_it(
        llvm_objdump, target, tag):
    # This lld does not link for macOS, but an object file has the same load command.
    program = link(f"--target={target}", "-c")
    assert program.platform_tags == [tag]
