"""A protocol file's data keeps its meaning or is told otherwise, and side effects happen once."""

import json
import pathlib
import resource
import sqlite3
import subprocess

import pytest
from laboratory import output, refusal, run
from test_ordinary_python import FLOOD, IDLE, NUMBERS, PAIR, printed, report, write

from programs import DASHBOARD, PATIENCE

pytestmark = pytest.mark.usefixtures("python_with_numpy")

HEAD = "import collections, copy, enum, functools, io, itertools\nimport numpy as np"


def starting_with(statement, head=HEAD):
    write(f"def on_start(self): {statement}\ndef on_x(self, *arguments): pass", head)


def screen(*words):
    command = [DASHBOARD, *words, "--print", "100x24"]
    return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE)


# Warnings.


@pytest.mark.parametrize(
    "statement, part",
    [
        ("self.send(0, 'x', counts=[collections.Counter()])", "Counter in counts="),
        ("self.send(0, 'x', last=collections.deque(maxlen=3))", "deque in last="),
        ("self.open = {1: {}}; self.after(1, 'x', self.open[1])", "copy of data in self.open"),
        ("self.random.seed(7)", "seed() lasts"),
        ("np.random.seed(7)", "seed() lasts"),
    ],
)
def test_a_change_of_meaning_gets_one_warning(statement, part):
    starting_with(statement)
    (line,) = printed(*PAIR)
    assert part in line
    assert part in screen(*PAIR).stderr


@pytest.mark.parametrize(
    "statement, part",
    [
        ("self.all = np.zeros((2, 2)); self.mine = self.all[0]", "self.mine holds a view"),
        ("random.Random()", "Random() without a seed"),
    ],
)
def test_code_whose_run_would_be_wrong_is_refused(statement, part):
    starting_with(statement)
    refusal("run", *PAIR, says=[part])


@pytest.mark.parametrize(
    "statement",
    [
        "self.send(0, 'x', counts=collections.defaultdict(int), keys={}.keys())",
        "self.seed = np.random.seed",
        "self.first, self.second = np.zeros((2, 2))",
        "self.open = {}; self.after(1, 'x', copy.deepcopy(self.open))",
        "self.parts = [functools.partial(max, 1), io.StringIO(), itertools.count(3)]",
        "x = enum.Enum('E', {'X': 'x'}, type=str).X; self.send(0, x); self.after(1, x)",
    ],
)
def test_harmless_code_gets_no_warning(statement):
    starting_with(statement)
    assert printed(*PAIR) == []


def stopping_with(timer):
    write(f"""
policy = "stop"
def on_start(self): self.after(1, {timer})
def on_x(self): pass
def on_stop(self): print(self.now, "stops")
""")


@pytest.mark.parametrize("timer, expected", [("'x'", "stops"), ("self.policy", "1.0 stops")])
def test_on_stop_runs_at_the_end_or_for_its_timer(timer, expected):
    stopping_with(timer)
    (line,) = printed(*IDLE, "--node-count", "1")
    assert expected in line


def test_an_on_stop_that_may_be_either_is_refused():
    stopping_with("'x'.lower()")
    refusal("run", *PAIR, says=["on_stop may be for the end of the run, or for a timer"])

    body = "def on_start(self): later = self.after; later(1, S)\ndef on_stop(self): print(self.now)"
    write(body, head="S = 'stop'")
    refusal("run", *PAIR, says=["give after() its names as literals"])


def test_a_change_of_a_cached_array_is_refused():
    starting_with("zeros()[0] += 1", f"{HEAD}\n@functools.cache\ndef zeros(): return np.zeros(2)")
    refusal("run", *PAIR, says=["a result of zeros() has changed"])


def test_numbers_of_any_size_arrive_unchanged():
    numbers = [sign * (2**bits - 1) for bits in range(64) for sign in (1, -1)] + [-0.0, 1e300]
    write(f"""
def on_start(self): self.send(0, 'x', numbers={numbers})
def on_x(self, message): print(message.numbers)
""")
    assert printed(*PAIR) == [str(numbers)] * 2


# The same run every time.


def test_numpy_follows_the_seed_in_an_imported_file():
    pathlib.Path("data.py").write_text("import numpy as n\nX = n.random.rand()")
    starting_with("print(X)", head="from data import X")
    first, again, other = (printed(*PAIR, "--seed", seed) for seed in "112")
    assert first == again != other


@pytest.mark.parametrize("decorator", ["cache", "lru_cache"])
def test_a_cache_does_not_outlast_its_run(decorator):
    head = f"import functools\n@functools.{decorator}\ndef seen(): return []"
    starting_with("self.record('x', seen()[0] if seen() else 0)", head)
    assert printed(*PAIR) == []
    starting_with("seen().append(random.random()); self.record('x', seen()[0])", head)
    refusal("run", *PAIR, says=["a result of seen() has changed"])

    head = f"import functools, random\n@functools.{decorator}\ndef drawn(): return random.random()"
    starting_with("self.record('x', drawn())", head)
    swept = run("sweep", *PAIR, "--runs", "2", "--parallel", "1", "--format", "ndjson")
    second = json.loads(swept.stdout.splitlines()[1])
    assert second["p.py"] == report(*PAIR, "--seed", "43")["p.py"]


@pytest.mark.parametrize(
    "options",
    ["--latency-dist uniform", "--rate 3", "--nemesis partition,kill,pause --nemesis-interval 0.5"],
)
def test_events_that_are_computed_early_change_nothing(options):
    """A trace handles one event at a time."""
    write(f"""{FLOOD}
    self.after(random.random() / 5, "later", value)
def on_later(self, value):
    self.send(random.randrange(25), "note", about=[value], down=self.disconnected)
def on_note(self, message):
    print(message, self.has(message.about[0]), random.random())
""")
    words = ["p.py", "--time-limit", "2", *options.split()]
    early = run("run", *words, "--format", "json")
    single = run("trace", *words)
    assert json.loads(early.stdout)["digest"] in single.stdout.splitlines()[-1]
    assert early.stderr == single.stderr != ""


def test_the_first_failure_is_reported_even_if_a_later_one_is_computed_earlier():
    write(FLOOD + "    assert self.now < 1")
    words = ["p.py", "--latency-dist", "uniform"]
    assert refusal("run", *words) == run("trace", *words).stderr


# Side effects.


def test_a_file_that_draws_numbers_is_loaded_once():
    starting_with("pass", head="with open('log', 'a') as log: print(random.random(), file=log)")
    output("run", *PAIR, "--seed", "7")
    assert len(pathlib.Path("log").read_text().splitlines()) == 1


def test_a_database_gets_each_row_once():
    head = "import sqlite3\nDB = sqlite3.connect('db', isolation_level=None)"
    starting_with("DB.execute('insert into t values (?)', [self.id])", head)
    database = sqlite3.connect("db", isolation_level=None)
    database.execute("create table t(node)")
    output("run", *PAIR)
    assert database.execute("select * from t").fetchall() == [(0,), (1,)]
    database.close()


def test_a_logger_gets_its_handler_once():
    body = """
def on_start(self): logging.getLogger(f"n{self.id}").addHandler(logging.StreamHandler())
def on_stop(self): logging.getLogger(f"n{self.id}").warning("end")
"""
    write(body, head="import logging")
    assert printed(*PAIR) == ["end", "end"]


def test_a_rewind_writes_nothing_again():
    body = """
def on_start(self): self.after(0.3, "tick")
def on_tick(self): LOG.write("x"); self.on_start()
def on_stop(self): self.record("end", 1)
"""
    write(body, head="LOG = open('log', 'w')")
    assert "on_stop needs --time-limit" in screen(*IDLE, "--do", "end@2").stdout
    assert pathlib.Path("log").read_text() == "x" * 150


def test_a_lack_of_descriptors_is_named():
    write(FLOOD)
    ended = run("run", *PAIR, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (9, 9)))
    assert "Too many open files" in ended.stderr


# Recorded numbers.

KILL = ["--rate", "0", "--fault", "kill n24@10"]


@pytest.mark.parametrize(
    "command",
    ["run p.py", "run p.py --runs 2", "sweep p.py --runs 1 --format text", "race p.py ring"],
)
def test_a_report_says_when_faults_ended(command):
    write(NUMBERS)
    text = " ".join(run(*command.split(), *KILL).stdout.split())
    assert "had ended by the time limit of 20 s" in text and "'--do end@30s'" in text


@pytest.mark.parametrize("ending", [
    ["--do", "end@30"], ["--do", "end@30s"], ["--recovery", "0s"]])
def test_a_node_that_is_down_until_the_end_does_not_count(ending):
    write(NUMBERS)
    assert report("p.py", *KILL, *ending)["p.py"]["x.min"] == -23
    assert "value" not in output("run", "p.py", *KILL, *ending)


def test_a_fault_with_an_end_of_its_own_needs_no_caution():
    write(NUMBERS)
    assert "caution" not in output("run", *IDLE, "--fault", "kill n24 at 1s for 2s")


def test_a_trace_ends_with_the_curves():
    write(NUMBERS)
    run("trace", *PAIR, "--do", "kill n1@0.15 end@0.3", "--output", "t.ndjson")
    curves = json.loads(pathlib.Path("t.ndjson").read_text().splitlines()[-1])["recorded"]
    assert curves["at-us"] == [0, 100_000, 200_000, 300_000]
    assert curves["x.mean"] == [-0.5, -0.5, 0, 0]
    assert curves["end.max"] == [None, None, None, 0.3]
    assert "all as in the file" in output("replay", "t.ndjson", "--protocol", "p.py")
