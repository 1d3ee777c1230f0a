// The examples and the most common options of each command, which `--help` shows.

import Formats

extension GossipTUI: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui",
                "gossip-tui heap",
                "gossip-tui plumtree --node-count 49 --loss 5%",
                "gossip-tui race grid heap",
            ], options: ShortHelp.commonScenarioOptions + ["challenge"], takesScenario: true,
            defaults: [
                "rate": "one value at a time", "rest": "250ms; none with --rate",
                "time-limit": "none",
            ])
    }
}

extension WaveCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui wave"
            ], options: ["speed", "theme", "print"],
            summaries: ["projector": "Prefer large figures in the statistics."],
            defaults: ["speed": "1", "at": "5s"])
    }
}

extension WatchRaceCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui race grid heap",
                "gossip-tui race push pull push-pull --node-count 100",
                "gossip-tui race grid '--topology tree4 --batch-interval 50ms'",
            ], options: ShortHelp.commonScenarioOptions + ["speed", "projector"],
            takesScenario: true,
            summaries: [
                "projector":
                    "Show the score in large letters, in \(ScreenOptions.projectorWindowRequirement).",
                "view": "The view to open with: map, spread or statistics. (default: map)",
                "rate":
                    "Client operations per second, for the statistics that P shows. (default: 100)",
                "time-limit":
                    "The seconds of the workload, for the statistics that P shows. (default: 20)",
            ], defaults: ["speed": "slow motion at first, then faster", "at": "5s"])
    }
}

extension PlayLessonCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui lesson",
                "gossip-tui lesson article",
                "gossip-tui lesson lesson.md",
            ], options: ["auto", "speed", "projector", "theme", "print"],
            summaries: [
                "projector": """
                Show each chapter's title and answer in large letters, in \
                \(ScreenOptions.projectorWindowRequirement). Page Down and Page Up, which many remotes send, \
                then move by one frame.
                """,
                "view":
                    "With 'spread', chapters open on the broadcast tree instead of their own view.",
            ], defaults: ["speed": "set by each chapter", "at": "the question, or else the end"])
    }
}

extension WatchTestCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui test --challenge 3b --bin ./node.py",
                "gossip-tui test --challenge 3c --protocol mine.py",
            ],
            options: [
                "challenge", "bin", "protocol", "build", "workload", "node-count", "time-limit",
                "rate", "latency", "nemesis", "stop-at-mistake",
            ], defaults: ["speed": "1"])
    }
}
