"""Makes a wheel from the unpacked archive, and prints its path. scripts/package runs it.

usage: make_wheel.py FOLDER VERSION

The wheel is written beside the folder, by `wheel pack` and without a build backend. The programs go
into the environment's `bin`. The locale, the manual pages, the completions, and the manual with its
examples go into `share`, as in the archive. The licences are also in the wheel's metadata.
"""

from __future__ import annotations

import dataclasses
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

SCRIPTS = pathlib.Path(__file__).resolve().parent
DISTRIBUTION = "gossip_tui"
KIT = SCRIPTS.parent / "Sources/ProtocolFiles/Kit/gossip_lab"

# The system and the architecture of each file format, as GNU's and LLVM's objdump name them.
FORMATS = {
    "elf64-x86-64": ("linux", "x86_64"),
    "elf64-littleaarch64": ("linux", "aarch64"),
    "mach-o 64-bit x86-64": ("macos", "x86_64"),
    "mach-o arm64": ("macos", "arm64"),
}
# glibc's own libraries, which every manylinux system has.
GLIBC = re.compile(r"(libc|libm|libdl|librt|libutil|libpthread|ld-linux[-\w]*)\.so\.\d+")
# manylinux2014 is the first standard with both architectures.
OLDEST_GLIBC = (2, 17)

# SPDX expressions: of the project and the Swift libraries, and of the system's static libraries.
LICENCES = ["MIT", "Apache-2.0 WITH Swift-exception"]
STATIC_LICENCES = [
    "X11-distribute-modifications-variant",
    "LGPL-2.1-or-later",
    "GPL-3.0-or-later WITH GCC-exception-3.1",
]


@dataclasses.dataclass(frozen=True)
class Executable:
    """What an executable requires of a system."""

    system: str
    architecture: str
    libraries: list[str]
    # The oldest version of glibc or macOS that runs it.
    minimum: tuple[int, int]

    @staticmethod
    def read(path: pathlib.Path) -> Executable:
        headers = output("objdump", "-p", path)
        (name,) = re.findall(r"file format (.*)", headers)
        if name not in FORMATS:
            sys.exit(f"no wheel for the file format {name}; scripts/package --no-wheel omits it")
        system, architecture = FORMATS[name]
        if system == "linux":
            libraries = re.findall(r"^ *NEEDED +(\S+)", headers, re.MULTILINE)
            versions = [OLDEST_GLIBC, *re.findall(r"\bGLIBC_(\d+)\.(\d+)", headers)]
        else:
            libraries = re.findall(r"^ *name (.*) \(offset", headers, re.MULTILINE)
            versions = re.findall(r"^ *minos (\d+)\.(\d+)", headers, re.MULTILINE)
        minimum = max((int(major), int(minor)) for major, minor in versions)
        return Executable(system, architecture, libraries, minimum)

    @property
    def is_static(self) -> bool:
        return self.system == "linux" and not self.libraries

    @property
    def foreign_libraries(self) -> list[str]:
        """The shared libraries that a system may lack."""
        if self.system == "macos":
            folders = ("/usr/lib/", "/System/")
            return [name for name in self.libraries if not name.startswith(folders)]
        return [name for name in self.libraries if not GLIBC.fullmatch(name)]

    @property
    def platform_tags(self) -> list[str]:
        """The wheel's tags, which follow from the binary's headers, not from the build machine."""
        major, minor = self.minimum
        if self.system == "macos":
            # Installers know only major versions, so 15.4 is rounded up to 16.
            platforms = [f"macosx_{major + (minor > 0)}_0"]
        elif self.is_static:
            platforms = ["manylinux2014", "manylinux_2_17", "musllinux_1_1"]
        elif self.foreign_libraries:
            # This tag promises nothing about other machines, and package indexes refuse it.
            platforms = ["linux"]
        else:
            platforms = [f"manylinux_{major}_{minor}"]
        return [f"{platform}_{self.architecture}" for platform in platforms]


def output(*command: str | pathlib.Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def compile_launcher(path: pathlib.Path, program: Executable) -> None:
    """Compiles the launcher so that it runs wherever the program does."""
    if program.system == "macos":
        major, minor = program.minimum
        flags = ["-arch", program.architecture, f"-mmacosx-version-min={major}.{minor}"]
    else:
        flags = ["-static", "-Wl,--gc-sections"] if program.is_static else []
    output("clang", "-Os", *flags, SCRIPTS / "wheel_launcher.c", "-o", path)
    output("strip", path)


def write_data(data: pathlib.Path, archive: pathlib.Path, program: Executable) -> None:
    """Writes the files that an installer puts into `bin` and `share` of its environment."""
    scripts = data / "scripts"
    scripts.mkdir(parents=True)
    shutil.copy(archive / "bin/gossip-tui", scripts)
    compile_launcher(scripts / "gossip-lab", program)
    shutil.copy(scripts / "gossip-lab", scripts / "maelstrom-broadcast")
    # The libraries' licences belong to the metadata, and the installer keeps its own list of files.
    omitted = shutil.ignore_patterns("LICENSE.*", "files", "__pycache__")
    shutil.copytree(archive / "share", data / "data/share", ignore=omitted)


def write_kit(package: pathlib.Path) -> None:
    """Writes the package that protocol files import, for editors and unit tests.

    The programs never import this copy, so the wheel requires no particular version of Python.
    """
    package.mkdir()
    for source in [*KIT.glob("*.py"), KIT / "py.typed"]:
        shutil.copyfile(source, package / source.name)


def write_metadata(
    info: pathlib.Path, archive: pathlib.Path, program: Executable, version: str
) -> None:
    documentation = archive / "share/doc/gossip-tui"
    licences = sorted(documentation.glob("LICENSE*"))
    (info / "licenses").mkdir(parents=True)
    for licence in licences:
        shutil.copy(licence, info / "licenses")
    expression = " AND ".join(LICENCES + (STATIC_LICENCES if program.is_static else []))
    metadata = [
        "Metadata-Version: 2.4",
        "Name: gossip-tui",
        f"Version: {version}",
        "Summary: A terminal laboratory for gossip protocols",
        "Keywords: gossip,distributed systems,simulation,maelstrom",
        "Classifier: Environment :: Console :: Curses",
        "Classifier: Intended Audience :: Education",
        "Classifier: Intended Audience :: Science/Research",
        "Classifier: Topic :: System :: Distributed Computing",
        "Classifier: Typing :: Typed",
        f"License-Expression: {expression}",
        *(f"License-File: {licence.name}" for licence in licences),
        "Description-Content-Type: text/markdown",
        "",
        (documentation / "README.md").read_text(encoding="utf-8"),
    ]
    (info / "METADATA").write_text("\n".join(metadata), encoding="utf-8")
    wheel = [
        "Wheel-Version: 1.0",
        "Generator: gossip-tui",
        "Root-Is-Purelib: false",
        *(f"Tag: py3-none-{tag}" for tag in program.platform_tags),
    ]
    (info / "WHEEL").write_text("\n".join(wheel) + "\n", encoding="utf-8")


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    archive, version = pathlib.Path(sys.argv[1]), sys.argv[2]
    program = Executable.read(archive / "bin/gossip-tui")
    if program.foreign_libraries:
        libraries = ", ".join(program.foreign_libraries)
        print(f"the wheel runs only on machines that have {libraries}", file=sys.stderr)
    name = f"{DISTRIBUTION}-{version}"
    with tempfile.TemporaryDirectory() as temporary:
        contents = pathlib.Path(temporary, name)
        write_data(contents / f"{name}.data", archive, program)
        write_kit(contents / KIT.name)
        write_metadata(contents / f"{name}.dist-info", archive, program, version)
        output(sys.executable, "-m", "wheel", "pack", "--dest-dir", temporary, contents)
        (wheel,) = pathlib.Path(temporary).glob("*.whl")
        # An earlier build may have had other tags.
        for earlier in archive.parent.glob(f"{name}-*.whl"):
            earlier.unlink()
        print(shutil.move(wheel, archive.parent))


if __name__ == "__main__":
    main()
