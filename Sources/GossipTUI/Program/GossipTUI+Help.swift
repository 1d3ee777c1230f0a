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
            ], options: ShortHelp.scenarioOptions + ["challenge", "intro"], takesScenario: true)
    }
}

extension WaveCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui wave"
            ], options: ["speed", "theme", "print"])
    }
}

extension WatchRaceCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui race grid heap",
                "gossip-tui race push pull push-pull --node-count 100",
                "gossip-tui race grid '--topology tree4 --batch-interval 50ms'",
            ], options: ShortHelp.scenarioOptions + ["speed", "projector"], takesScenario: true)
    }
}

extension LessonCommand: DocumentedCommand {
    static var shortHelp: ShortHelp {
        ShortHelp(
            [
                "gossip-tui lesson",
                "gossip-tui lesson article",
                "gossip-tui lesson lesson.md",
            ], options: ["speed", "projector", "theme", "print"])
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
            ])
    }
}
