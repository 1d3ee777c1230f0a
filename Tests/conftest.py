"""What the tests of all programs share.

Each test runs in an empty folder of its own. Those marked `alone` wait until no other test runs.
A test that exceeds its time limit fails, and its processes are ended.
"""

import atexit
import contextlib
import fcntl
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

import pytest

# Tests import the modules here and beside them.
HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE / name) for name in (".", "Pty", "Lab", "Node", "Judge", "../scripts")]
pytest.register_assert_rewrite("terminal_session", "laboratory", "node")

from terminal_session import TerminalSession  # noqa: E402
from time_limit import TEST_LIMIT, Countdown, end_descendants  # noqa: E402

# The usual folder of macOS has a long path, which leads through a symbolic link.
if sys.platform == "darwin":
    tempfile.tempdir = "/private/tmp"

# The tester notes each command in the user's state folder.
STATE = tempfile.TemporaryDirectory(prefix="state-")
os.environ["XDG_STATE_HOME"] = STATE.name
atexit.register(STATE.cleanup)

# A version manager such as pyenv puts a script in place of `python3`, which is much slower to start.
# Tests start many nodes, so they use the Python that it would select.
if LAUNCHER := shutil.which("python3"):
    PYTHON = subprocess.check_output(
        [LAUNCHER, "-c", "import sys; print(sys.executable)"], text=True).strip()
    if not os.path.samefile(LAUNCHER, PYTHON):
        os.environ["PATH"] = os.pathsep.join([os.path.dirname(PYTHON), os.environ["PATH"]])

# A shell in the background, and nohup, make their children ignore signals, and so would the
# programs under test. A handler is not inherited.
for number in signal.valid_signals():
    if signal.getsignal(number) == signal.SIG_IGN:
        signal.signal(number, lambda *_: None)


def require_seed(event, arguments):
    """Fails a test that starts the tester without a seed, because the tester would draw one."""
    if event != "subprocess.Popen":
        return
    command = " ".join(map(str, arguments[1]))
    if re.search(r"(lab|tui|run)'? test .*--bin", command) and "--seed" not in command:
        pytest.fail(f"add --seed, so that every run has the same requests: {command}")


sys.addaudithook(require_seed)


def pytest_collection_modifyitems(items):
    """Puts long tests first, so that none holds up the end, and those that run alone last."""
    items.sort(key=lambda item: (
        item.get_closest_marker("alone") is not None, item.get_closest_marker("long") is None))


@pytest.hookimpl(hookwrapper=True)
def limit_time(item):
    """Limits the time of a test's setup, body or teardown."""
    countdown = Countdown(TEST_LIMIT)

    def check(*_):
        if countdown.has_expired():
            # The code that handles the failure may hang, too.
            countdown.restart()
            # First, because that code may wait for a process.
            end_descendants()
            pytest.fail(f"{item.nodeid} exceeded its time limit of {TEST_LIMIT:g} s")

    signal.signal(signal.SIGALRM, check)
    signal.setitimer(signal.ITIMER_REAL, 1, 1)
    yield
    signal.setitimer(signal.ITIMER_REAL, 0)


pytest_runtest_setup = pytest_runtest_call = pytest_runtest_teardown = limit_time


@pytest.fixture(autouse=True)
def turn(request):
    """Lets a test wait for its turn: several run together, or one that is marked `alone`."""
    is_alone = request.node.get_closest_marker("alone") is not None
    with open(__file__, "rb") as lock:
        # The wait does not count towards the time limit.
        timer = signal.setitimer(signal.ITIMER_REAL, 0)
        fcntl.flock(lock, fcntl.LOCK_EX if is_alone else fcntl.LOCK_SH)
        signal.setitimer(signal.ITIMER_REAL, *timer)
        yield


@pytest.fixture(autouse=True)
def folder(turn, monkeypatch):
    """The current folder of the test. Its path is short, since some tests read it from a screen."""
    with tempfile.TemporaryDirectory(prefix="test-") as path:
        monkeypatch.chdir(path)
        yield pathlib.Path(path)


@pytest.fixture
def start_in_terminal(folder):
    """Starts a program in a terminal of its own. It ends with the test."""
    with contextlib.ExitStack() as sessions:
        yield lambda *command, **terminal: sessions.enter_context(
            TerminalSession(command, **terminal))
