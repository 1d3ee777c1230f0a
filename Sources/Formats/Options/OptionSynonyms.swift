import ArgumentParser

/// Option names from other programs, mapped to ours. The argument parser suggests by spelling
/// alone, and would offer `--loss` for `--nodes`.
enum OptionSynonyms {
    private static let names = [
        "nodes": "node-count", "size": "node-count", "count": "node-count",
        "fanout": "dissemination-fanout", "retransmit": "retransmit-mult",
        "interval": "batch-interval", "batch": "batch-interval", "duration": "time-limit",
        "time": "time-limit", "latency-ms": "latency", "delay": "latency", "packet-loss": "loss",
        "faults": "fault", "partition": "nemesis", "protocol": "dissemination", "ops": "rate",
        "qps": "rate", "peers": "gossip-peers", "neighbors": "gossip-peers",
        "neighbours": "gossip-peers", "k": "rumor-counter", "counter": "rumor-counter",
        "numNodes": "node-count", "num-nodes": "node-count", "algorithm": "dissemination",
        "rounds": "until-converged", "D": "d", "degree": "d", "D_low": "d-low", "Dlo": "d-low",
        "D_high": "d-high", "Dhi": "d-high", "D_lazy": "d-lazy", "D_out": "d-out",
        "heartbeat": "heartbeat-interval", "history-length": "mcache-len",
        "history-gossip": "mcache-gossip", "backoff": "prune-backoff",
    ]

    /// Returns `message` with a better suggestion if it is about an unknown option that has a
    /// synonym in `help`, the command's help text.
    static func improve(_ message: String, help: @autoclosure () -> String) -> String {
        let pattern =
            /Unknown option '(--?([A-Za-z_.-]+))(=[^']*)?'(\. Did you mean '--[a-z-]+'\?)?/
        guard let match = message.firstMatch(of: pattern),
            let name = names[String(match.2)] ?? MemberlistNames.setting(of: match.2),
            help().contains("--\(name) ")
        else { return message }
        return message.replacing(
            pattern, with: "Unknown option '\(match.1)'. Did you mean '--\(name)'?")
    }
}
