"""Runs a program in its own terminal, and reads its screen through a terminal emulator."""

import copy
import fcntl
import os
import pathlib
import pty
import resource
import select
import struct
import subprocess
import sys
import tempfile
import termios

import pyte

from programs import SCREEN_PATIENCE
from time_limit import Countdown

# Modes of a terminal (CSI ? n h).
AUTOWRAP, CURSOR, ALTERNATE_SCREEN = 7, 25, 1049
# The borders of a frame in synchronized output.
FRAME_BEGIN, FRAME_END = b"\x1b[?2026h", b"\x1b[?2026l"


class Emulator(pyte.Screen):
    """A pyte screen that also has modes, the alternate screen, repetition and scrolling."""

    def __init__(self, columns, lines):
        self.modes_on = {AUTOWRAP, CURSOR}
        self.main_screen = None
        self.last_drawn = " "
        super().__init__(columns, lines)

    @property
    def shows_alternate_screen(self):
        return self.main_screen is not None

    def set_mode(self, *modes, **kwargs):
        super().set_mode(*modes, **kwargs)
        if kwargs.get("private"):
            self.modes_on.update(modes)
        if ALTERNATE_SCREEN in modes and not self.shows_alternate_screen:
            self.main_screen = copy.deepcopy((self.buffer, self.cursor))
            self.erase_in_display(2)

    def reset_mode(self, *modes, **kwargs):
        super().reset_mode(*modes, **kwargs)
        if kwargs.get("private"):
            self.modes_on.difference_update(modes)
        if ALTERNATE_SCREEN in modes and self.shows_alternate_screen:
            self.buffer, cursor = self.main_screen
            self.cursor.x, self.cursor.y = cursor.x, cursor.y
            self.main_screen = None

    def draw(self, data):
        super().draw(data)
        self.last_drawn = data[-1:] or self.last_drawn

    def repeat(self, count=1):
        self.draw(self.last_drawn * max(1, count))

    def scroll_up(self, count=1):
        self._edit_at_top_margin(self.delete_lines, count)

    def scroll_down(self, count=1):
        self._edit_at_top_margin(self.insert_lines, count)

    def _edit_at_top_margin(self, edit, count):
        position = self.cursor.x, self.cursor.y
        self.cursor.y = self.margins.top if self.margins else 0
        # Pyte creates rows on demand, and moves only those that exist.
        for row in range(self.lines):
            self.buffer.setdefault(row, self.buffer[row])
        edit(max(1, count))
        self.cursor.x, self.cursor.y = position


class EmulatorStream(pyte.ByteStream):
    """Shows a frame only once it is whole, because a read may end anywhere in it."""

    csi = {**pyte.ByteStream.csi, "b": "repeat", "S": "scroll_up", "T": "scroll_down"}
    events = pyte.ByteStream.events | {"repeat", "scroll_up", "scroll_down"}
    unfinished_frame = b""

    def feed(self, data):
        data = self.unfinished_frame + data
        begin = data.rfind(FRAME_BEGIN)
        whole = begin if begin > data.rfind(FRAME_END) else len(data)
        self.unfinished_frame = data[whole:]
        super().feed(data[:whole])


def prepare_process():
    """Gives a new process its controlling terminal, and its threads the stacks of macOS."""
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)
    # With glibc, this limit is the stack size of every thread. On macOS it is only that of the main
    # thread, and the others have 512 kB anyway.
    if sys.platform == "linux":
        resource.setrlimit(
            resource.RLIMIT_STACK, (512 * 1024, resource.getrlimit(resource.RLIMIT_STACK)[1]))


class TerminalSession:
    """Runs `command` in a new terminal; use it in a `with` statement, which ends the program."""

    def __init__(self, command, columns=120, rows=40, environment=None):
        self.emulator = Emulator(columns, rows)
        self.stream = EmulatorStream(self.emulator)
        # All output of the program.
        self.output = b""
        # An empty configuration, in place of the user's own. Sessions are saved there.
        self.home = tempfile.TemporaryDirectory(prefix="home-")
        configuration = pathlib.Path(self.home.name, "gossip-tui/config.toml")
        configuration.parent.mkdir()
        configuration.write_text("", encoding="utf-8")
        self.controller, self.terminal = pty.openpty()
        self._set_size(columns, rows)
        self.modes_before = set(self.emulator.modes_on)
        self.flags_before = termios.tcgetattr(self.terminal)
        self.process = subprocess.Popen(
            command,
            stdin=self.terminal,
            stdout=self.terminal,
            stderr=self.terminal,
            env=self._environment(environment or {}),
            start_new_session=True,
            preexec_fn=prepare_process,
        )

    def _environment(self, changes):
        """Returns a plain environment with `changes`; a change to None removes a variable."""
        plain = {
            "PATH": os.environ.get("PATH", os.defpath),
            "HOME": self.home.name,
            "XDG_CONFIG_HOME": self.home.name,
            "XDG_STATE_HOME": self.home.name,
            "TERM": "xterm-256color",
            "LC_ALL": "C.UTF-8",
            # Otherwise Swift asks a question after a crash.
            "SWIFT_BACKTRACE": "enable=no",
        }
        return {name: value for name, value in (plain | changes).items() if value is not None}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        for descriptor in (self.controller, self.terminal):
            if descriptor is not None:
                os.close(descriptor)
        self.home.cleanup()

    # Input.

    def press(self, keys):
        # A program that waits for a reader of its output may read no keys meanwhile.
        while not select.select([], [self.controller], [], 0.1)[1]:
            self._read(0)
        os.write(self.controller, keys.encode())

    def press_escape(self):
        """Presses Esc, and adds a status report, so that Esc and the next key are no Alt key."""
        self.press("\x1b\x1b[0n")

    def resize(self, columns, rows):
        """Gives the terminal another size and a blank screen."""
        self._read(0)
        self.emulator.resize(rows, columns)
        self.emulator.erase_in_display(2)
        self._set_size(columns, rows)

    def send_signal(self, number):
        self.process.send_signal(number)

    def hang_up(self):
        """Disconnects the terminal, as if its window were closed."""
        os.close(self.controller)
        self.controller = None

    # Output.

    @property
    def text(self):
        return "\n".join(line.rstrip() for line in self.emulator.display)

    def row(self, number):
        return self.emulator.display[number].rstrip()

    def wait_until(self, condition, what, limit=SCREEN_PATIENCE):
        """Lets the program run until the condition holds; fails if it does not in time.

        The limit is in seconds, and stretches with the load of the machine.
        """
        countdown = Countdown(limit)
        while not condition():
            if countdown.has_expired():
                raise AssertionError(f"{what}: not within {limit:g} s; screen:\n{self.text}")
            if not self._read(0.1) and self.process.poll() is not None and not self._read(0):
                if condition():
                    return
                raise AssertionError(f"{what}: not before the program ended; screen:\n{self.text}")

    def wait_for(self, text, limit=SCREEN_PATIENCE):
        self.wait_until(lambda: text in self.text, f"{text!r} on the screen", limit)

    def wait_for_absence(self, text, limit=SCREEN_PATIENCE):
        self.wait_until(lambda: text not in self.text, f"no {text!r} on the screen", limit)

    def wait_for_silence(self, seconds):
        """Lets the program run until it has written nothing for this time."""
        self.wait_until(lambda: not self._read(seconds), f"no output for {seconds} s")

    def wait_for_end(self):
        """Returns the exit status; minus the number of the signal if one ended the program."""
        countdown = Countdown(SCREEN_PATIENCE)
        while self.process.poll() is None:
            if countdown.has_expired():
                raise AssertionError(
                    f"still running after {SCREEN_PATIENCE:g} s; screen:\n{self.text}")
            self._read(0.05)
        while self._read(0):
            pass
        return self.process.returncode

    def left_behind(self):
        """Returns the changes to the terminal that the program did not undo."""
        modes = self.emulator.modes_on ^ self.modes_before
        names = {CURSOR: "hidden cursor", ALTERNATE_SCREEN: "alternate screen"}
        changes = [names.get(mode, f"mode {mode}") for mode in sorted(modes)]
        if self.emulator.cursor.attrs != self.emulator.default_char:
            changes.append("colours or attributes")
        # Only the first four entries are compared. The speeds follow, and then the special
        # characters, which shells also set.
        names = ("input", "output", "control", "local")
        flags = termios.tcgetattr(self.terminal)
        for name, before, after in zip(names, self.flags_before, flags):
            if before != after:
                changes.append(f"{name} flags {before:o} -> {after:o}")
        return changes

    # Checks.

    def assert_ends(self, status):
        """Checks that the program ends with `status`, and leaves the terminal as it was."""
        assert self.wait_for_end() == status, self.text
        assert self.left_behind() == []

    def assert_quits(self):
        self.press("q")
        self.assert_ends(0)

    # Implementation.

    def _set_size(self, columns, rows):
        size = struct.pack("HHHH", rows, columns, 0, 0)
        fcntl.ioctl(self.controller, termios.TIOCSWINSZ, size)

    def _read(self, seconds):
        """Shows new output of the program; returns false if there is none for `seconds`."""
        if self.controller is None:
            # There is nothing to read, but the program needs time.
            select.select([], [], [], seconds)
            return False
        if not select.select([self.controller], [], [], seconds)[0]:
            return False
        received = os.read(self.controller, 65536)
        self.output += received
        self.stream.feed(received)
        return len(received) > 0
