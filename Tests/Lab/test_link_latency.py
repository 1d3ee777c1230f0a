"""A latency for each link, from a column of the graph's file or from the nodes' locations."""

import heapq
import json
import math
import random

import pytest
from laboratory import output, refusal, run

CITIES = "source,target,latency_ms\nams,fra,8\nfra,sin,160\nsin,tyo,70\n"
ONE_VALUE = ["--until-converged", "--network", "ideal"]


def last_arrival(*words):
    """Returns the milliseconds until the last node has a single value."""
    report = json.loads(output("run", *words, *ONE_VALUE, "--format", "json"))
    return report["propagation"]["latencies"]["1"]


def test_a_flood_takes_the_latencies_of_a_column(folder):
    (folder / "net.csv").write_text(CITIES)
    text = output(
        "explain", "0", "--topology", "net.csv", "--link-latency", "latency_ms", *ONE_VALUE
    )
    assert "broadcast at fra" in text
    assert "tyo, in 2 hops of 230 ms in all" in text


def test_a_column_of_latencies_needs_no_option(folder):
    (folder / "net.csv").write_text(CITIES)
    assert last_arrival("--topology", "net.csv") == 230
    assert last_arrival("--topology", "net.csv", "--latency", "10") == 20


def test_a_run_that_ignores_weights_names_the_option(folder):
    (folder / "net.csv").write_text(CITIES.replace("latency_ms", "weight"))
    ended = run("run", "--topology", "net.csv", *ONE_VALUE)
    assert ended.returncode == 0
    assert "'--link-latency weight' uses them" in ended.stderr


@pytest.mark.parametrize("option", ["--topology", "--latency-map"])
def test_a_sweep_keeps_what_the_headings_of_a_pipe_said(option):
    text = CITIES.replace("latency_ms", "rtt_ms")
    words = ["--time-limit", "1", "--runs", "1"]
    line = json.loads(run("sweep", option, "-", *words, "--format", "ndjson", input=text).stdout)
    again = json.loads(run("sweep", *line["sweep"]["arguments"], "--format", "ndjson").stdout)
    assert again["digest"] == line["digest"]


@pytest.mark.parametrize(
    ("text", "options", "milliseconds"),
    [
        ("a b 12\n", ["3"], 12),
        ("from;to;Delay (s)\na;b;0,25\n", ["delay (s)"], 250),
        ("source,target,length_km\na,b,1000\n", ["length_km"], 5),
        ("source,target,rtt\na,b,30\n", ["rtt", "--round-trip"], 15),
        ("source,target,rtt\na,b,30\n", ["rtt"], 15),
        ("source,target,ms\na,b,30\na,b,20\n", ["ms"], 20),
        ('source,target,ms\na,b,"1,200"\na,b,"1,300.5"\n', ["ms"], 1200),
        ('source,target,km\na,b,"5,600"\na,b,7000.5\n', ["km"], 28),
        ("from;to;km\na;b;5.600\na;b;7000,5\n", ["km"], 28),
        ("from;to;km\na;b;5 600\n", ["km"], 28),
        ("from;to;s\na;b;1,250\na;b;2,5\n", ["s"], 1250),
        ("a b 1.250s\n", ["3"], 1250),
        ("a b 2000 km\n", ["3"], 10),
        ("a b 0.01 s\n", ["3"], 10),
        ("a,b,0.01,s\n", ["3"], 10),
        ("source target delay\na b 0.01 s\n", ["delay"], 10),
        ("source,target,delay,unit\na,b,0.01,s\n", ["delay"], 10),
        ("source,target,unit,delay\na,b,s,0.01\n", ["delay"], 10),
        ("source,target,delay,size\na,b,10,s\n", ["delay"], 10),
        (
            "id,lat,lon\na,0,0\nb,0,90\n\nsource,target\na,b\n",
            ["distance"],
            pytest.approx(50, abs=1),
        ),
        ('graph { a -- b [delay="2s"] }', ["delay"], 2000),
        ('{"nodes":[{"id":0},{"id":1}],"links":[{"source":0,"target":1,"ms":7}]}', ["ms"], 7),
        ("graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 ms 9 ] ]", ["ms"], 9),
    ],
)
def test_units_and_formats(folder, text, options, milliseconds):
    (folder / "net").write_text(text)
    assert last_arrival("--topology", "./net", "--link-latency", *options) == milliseconds


@pytest.mark.parametrize("seed", range(4))
def test_a_link_that_is_listed_in_each_direction_keeps_both_values(folder, seed):
    (folder / "net.csv").write_text("source,target,ms\na,b,10\nb,a,50\n")
    options = ["--topology", "net.csv", "--link-latency", "ms", "--seed", str(seed)]
    is_from_a = "broadcast at a" in output("explain", "0", *options, *ONE_VALUE)
    assert last_arrival(*options) == (10 if is_from_a else 50)


def test_distance_follows_the_great_circle_at_the_speed_of_light_in_fibre(folder):
    (folder / "net.gml").write_text(
        "graph [ node [ id 0 Longitude 0 Latitude 0 ] node [ id 1 Longitude 90 Latitude 0 ]"
        " edge [ source 0 target 1 ] ]"
    )
    quarter = 6371 * math.pi / 2
    time = last_arrival("--topology", "net.gml", "--link-latency", "distance")
    assert time == pytest.approx(quarter / 200, abs=1)


@pytest.mark.parametrize("seed", range(3))
def test_a_flood_finds_the_shortest_paths(folder, seed):
    generator = random.Random(seed)
    pairs = [(generator.randrange(node), node) for node in range(1, 30) for _ in range(2)]
    lengths = {pair: generator.randint(1, 200) for pair in pairs}
    rows = "".join(f"v{a},v{b},{length}\n" for (a, b), length in lengths.items())
    (folder / "net.csv").write_text("source,target,ms\n" + rows)
    options = ["--topology", "net.csv", "--link-latency", "ms", "--seed", str(seed)]
    text = output("explain", "0", *options, *ONE_VALUE)
    times, queue = {}, [(0, int(text.split("broadcast at v")[1].split()[0]))]
    while queue:
        time, node = heapq.heappop(queue)
        if node not in times:
            times[node] = time
            for pair, length in lengths.items():
                if node in pair:
                    heapq.heappush(queue, (time + length, sum(pair) - node))
    assert last_arrival(*options) == max(times.values())


@pytest.mark.parametrize(
    "command",
    [
        ["run", "--format", "json"],
        ["trace"],
        ["sweep", "--runs", "2", "--format", "ndjson"],
    ],
)
def test_stored_runs_need_no_file(folder, command):
    (folder / "net.csv").write_text(CITIES)
    options = ["--topology", "net.csv", "--link-latency", "latency_ms", "--time-limit", "1"]
    (folder / "stored").write_text(run(*command, *options).stdout)
    (folder / "net.csv").unlink()
    assert "as in the file" in output("replay", "stored")


@pytest.mark.parametrize(
    ("text", "column", "advice"),
    [
        (CITIES, "delay", "'--link-latency' can be 'latency_ms'"),
        (CITIES, "distance", "has no longitudes and latitudes"),
        ("a b\n", "3", "add a column with milliseconds"),
        ("source,target,ms\na,b,-4\n", "ms", "the link from 'a' to 'b' has '-4'"),
        ('source,target,km\na,b,"5,570"\na,c,344\n', "km", "may be 5570 or 5.570"),
        ("from;to;km\na;b;5.570\na;c;344\n", "km", "has '5.570' in 'km', which may be"),
        ("source,target,km\na,b,5,570\na,c,344\n", "km", "has '5, 570'"),
        ("a b 2 min\n", "3", "has '2 min'"),
        ("source,target,latency_h\na,b,1\n", "latency_h", "'h' suggests"),
        ("source,target,distance\na,b,400\n", "distance", "end the heading in '_km'"),
    ],
)
def test_a_missing_or_wrong_latency_is_refused(folder, text, column, advice):
    (folder / "net.csv").write_text(text)
    refusal("run", "--topology", "net.csv", "--link-latency", column, says=[advice])


def test_a_row_of_units_scales_the_column(folder):
    (folder / "net.csv").write_text("source,target,latency\n,,s\na,b,0.2\nb,c,0.3\n")
    assert "200 to 300 ms" in output("topology", "net.csv", "--link-latency", "latency")


def test_a_doubtful_unit_is_refused_once_the_column_is_used(folder):
    (folder / "net.csv").write_text("# probes in seconds\nsource,target,latency\na,b,2\n")
    assert run("topology", "net.csv").returncode == 0
    refusal("run", "--topology", "net.csv", says=["net.csv:1: 'seconds' suggests"])
