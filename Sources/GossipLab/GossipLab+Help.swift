// The examples and the most common options of the commands, which `--help` shows.

import Engine
import Formats

extension GossipLab: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab run blog-heap --challenge 3d",
            "gossip-lab race grid heap",
            "gossip-lab sweep --topology grid,heap --batch-interval 0ms,50ms",
            "gossip-lab test --challenge 3b --bin ./node.py",
        ])
    }
}

extension RunCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab run blog-heap --challenge 3d",
                "gossip-lab run plumtree --runs 5",
                "gossip-lab run --protocol push-pull --fanout 3",
                "gossip-lab run tree4 acked-flood --batch-interval 100ms",
            ],
            options: ShortHelp.commonScenarioOptions + [
                "time-limit", "challenge", "preset", "runs", "seed", "format",
            ], takesScenario: true)
    }
}

extension SweepCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab sweep --topology grid,heap --batch-interval 0ms..200ms/50ms",
                "gossip-lab sweep --protocol push-pull --fanout 1..4 --goal 'p99 <= 1s'",
                "gossip-lab sweep --loss 0,1%,5% --runs 3 --format csv",
            ],
            options: [
                "runs", "goal", "format", "output", "svg", "x-axis", "y-axis", "shard", "list-jobs",
            ],
            takesScenario: true)
    }
}

extension RaceCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab race grid heap",
                "gossip-lab race flood plumtree push-pull --runs 5",
                "gossip-lab race grid 'tree4 --batch-interval 50ms' --loss 1%",
            ], options: ShortHelp.commonScenarioOptions + ["runs", "format"], takesScenario: true)
    }
}

extension ReportCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab report runs.ndjson --goal 'p99 <= 1s'",
            "gossip-lab report shard-*.ndjson --format csv",
            "gossip-lab report store/latest",
        ])
    }
}

extension TopologyCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab topology heap",
            "gossip-lab topology small-world:4:0.1 --node-count 100 --format dot",
        ])
    }
}

extension LessonCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab lesson lesson.md",
            "gossip-lab lesson lesson.md --handout",
            "gossip-lab lesson lesson.md --grade solutions.txt",
        ])
    }
}

extension ExplainCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab explain 17 heap",
                "gossip-lab explain --lost --loss 20%",
                "gossip-lab explain --slowest store/latest",
            ],
            options: ["lost", "slowest"] + ShortHelp.commonScenarioOptions + [
                "seed", "do", "trace",
            ],
            takesScenario: true)
    }
}

extension TraceCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab trace heap --time-limit 1 --output trace.ndjson",
                "gossip-lab trace --node-count 5 --time-limit 2 --format shiviz",
            ], options: ShortHelp.commonScenarioOptions + ["time-limit", "do", "output", "format"],
            takesScenario: true)
    }
}

extension ReplayCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab replay trace.ndjson"
        ])
    }
}

extension BenchCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp([
            "gossip-lab bench --node-count 10000",
            "gossip-lab bench --protocol mine.py",
        ])
    }
}

extension TestCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab test --challenge 3b --bin ./node.py",
                "gossip-lab test --challenge 3c --protocol mine.py",
                "gossip-lab test -w broadcast --bin ./node.py --node-count 5 --rate 10",
                "gossip-lab test --challenge 3c --build 'go build -o node' --bin node --watch",
            ],
            options: [
                "challenge", "bin", "protocol", "build", "workload", "node-count", "time-limit",
                "rate", "latency", "nemesis", "runs", "watch",
            ])
    }
}

extension JudgeCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab judge store/latest",
                "gossip-lab judge history.edn -w lin-kv",
            ], options: ["workload", "consistency-models", "explain", "format"])
    }
}

extension AdviseCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab advise --node-count 50 --goal 'p99 <= 1s'"
            ],
            options: [
                "goal", "under", "cost", "node-count", "latency", "latency-map", "rate", "protocol",
                "runs", "format",
            ], takesScenario: true,
            summaries: [
                "protocol":
                    "Another protocol to tune, such as infect-and-die. Any name here also selects "
                    + "the defaults of 'run', such as 100 ms.",
                "gossip-interval":
                    "The time between memberlist's packets of gossip, or between another "
                    + "protocol's anti-entropy exchanges.",
            ], defaults: defaultsByOption)
    }

    private static var defaultsByOption: [String: String] {
        var defaults = [
            "gossip-fanout": "the protocol's own",
            "time-limit": "chosen for the goals and the rate",
        ]
        for name in ["batch-interval", "gossip-interval", "retransmit-mult"] {
            defaults[name] = "chosen by the search"
        }

        // Each option among these words, such as `--node-count`, is followed by its value.
        let scenario = AdviceQuestion.defaultScenario
        let words = scenario.usualSpelling(of: scenario.arguments)
        for (option, value) in zip(words, words.dropFirst()) where option.hasPrefix("--") {
            defaults[String(option.dropFirst(2))] = value
        }
        return defaults
    }
}

extension ShrinkCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-lab shrink --nemesis partition",
                "gossip-lab shrink store/latest",
            ], options: ShortHelp.commonScenarioOptions + ["bin", "store", "stress"],
            takesScenario: true)
    }
}
