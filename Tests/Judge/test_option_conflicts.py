"""Options of `gossip-lab test` that exclude each other."""

import pytest

from judge import command, run


@pytest.mark.parametrize("option, other", [
    (["--test-count", "2"], ["--runs", "2"]),
    (["--test-count", "2"], ["--until-failure"]),
    (["--test-count", "2"], ["--watch"]),
    (["--log-stderr"], ["--until-failure", "--watch"]),
])
def test_a_conflict_names_the_options_that_were_given(option, other):
    ended = run(*command("echo", *option, *other))
    assert ended.returncode == 254
    assert f"'{option[0]}' needs sequential runs: omit either it or '{other[0]}'." in ended.stderr
