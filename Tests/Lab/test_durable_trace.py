"""Logs for ShiViz of nodes that keep their values on disk."""

import re

from laboratory import output


def test_a_value_that_a_node_recovers_from_its_disk_is_not_broadcast_again():
    text = output(
        "trace", "--format", "shiviz", "--durable", "--node-count", "2", "--topology", "line",
        "--rate", "6", "--time-limit", "4s", "--fault", "kill n1 at 2s for 0.5s",
        "--protocol", "acked-flood")
    broadcasts = re.findall(r"a client broadcasts (\d+)", text)
    assert len(broadcasts) == len(set(broadcasts))
    assert re.findall(r"recovers (\d+) from its disk", text) == ["0", "2", "4", "6"]
