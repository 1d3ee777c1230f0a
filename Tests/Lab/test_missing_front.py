"""The words of a sweep that has no Pareto front."""

import pytest

from laboratory import output


@pytest.mark.parametrize("options, is_valid", [
    (["--preset", "epidemic"], True),
    # No value is broadcast, so there is no latency.
    (["--rate", "0.01", "--time-limit", "1"], True),
    (["--protocol", "none", "--time-limit", "1"], False),
])
def test_only_invalid_runs_are_blamed_for_a_missing_front(options, is_valid):
    text = output("sweep", *options, "--node-count", "3", "--latency", "1..61", "--runs", "1",
                  "--format", "text")
    reason = "" if is_valid else ": none is valid in all runs, so there is no front"
    assert f"\nthe first 60 of 61 combinations{reason}\n" in text
    assert ("no combination has only valid runs" in text) != is_valid
