"""The notes of `gossip-lab judge` on options that have no effect."""

import json

from laboratory import output, run


def test_a_file_of_histories_says_that_it_explains_no_key():
    line = json.dumps({"id": "a", "workload": "lin-kv", "history": [
        [0, "invoke", "write", [7, 1]], [0, "ok", "write", [7, 1]]]})
    ended = run("judge", "-", "--explain", "7", input=line)
    assert (ended.returncode, ended.stdout) == (0, output("judge", "-", input=line))
    assert ended.stderr == (
        "Note: '--explain 7' has no effect on a file with a history in each line.\n")
