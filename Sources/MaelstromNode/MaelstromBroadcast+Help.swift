import ArgumentParser
import Formats

/// The help texts.
extension MaelstromBroadcast {
    static let configuration = CommandConfiguration(
        commandName: "maelstrom-broadcast",
        abstract: """
            A node for Maelstrom's broadcast workload. Without options, it passes challenges 3a \
            to 3e. A harness starts it: give the node's own options last, after '--'.
            """,
        usage: "maelstrom-broadcast [<name> ...] [<options>]",
        discussion: """
            Reads requests from stdin and writes replies to stdout, one JSON object per line. \
            Diagnostics go to stderr.

            The default node is the preset 'default-node': a hub collects all values and sends \
            them to the other nodes ten times a second, and anti-entropy takes them around cuts \
            and dead nodes. A node hands each value to another node before it acknowledges it, so \
            one crash on a healthy network loses nothing. More crashes, or a crash in a \
            partition, need '--data-dir'.

            Options such as '--batch-interval 200ms' tune the default node. A topology, such as \
            'heap', selects a flood that repairs losses by random gossip; with batches, it needs \
            '--data-dir' to survive a crash. A preset or a protocol runs as it is, with or without \
            repair. The article's designs are 'blog-heap' and 'blog-heap-batched'. The node logs \
            its protocol when it starts.

            A protocol without '--topology' uses the neighbours that Maelstrom suggests, and all \
            nodes until then. Without '--seed', the seed is random, but a random topology is the \
            same for all nodes.

            '--node-count' and the options for clients, the network and faults have no effect \
            here, because Maelstrom provides those.
            """,
        version: Release.description)

    /// The commands with which `--help` begins. On its own, the node would only wait for input, so
    /// a harness starts it in each of them.
    private static let examples = [
        "node=$(command -v maelstrom-broadcast)  # or $(scripts/build-node --quick)",
        #"./maelstrom test -w broadcast --bin "$node" --time-limit 20 -- blog-heap"#,
        #"gossip-lab test --challenge 3b --bin "$node" -- heap --batch-interval 50ms"#,
        #"gossip-lab test --challenge 3c --bin "$node""#,
    ]

    /// The content of `--help`. The node shares its options with the simulator, so `summaries` and
    /// `defaults` hold just the texts that differ for the node.
    static let shortHelp = ShortHelp(
        examples,
        options: [
            "preset", "protocol", "topology", "fanout", "batch-interval", "gossip-mode", "data-dir",
        ],
        takesScenario: true,
        summaries: ownSummaries,
        defaults: [
            "batch-interval": "the design's, such as 100ms in default-node; 0ms in a flood",
            "gossip-mode": "the design's, such as vectors in default-node; push with a topology",
            "gossip-interval": "the design's, such as 1s in default-node and with a topology",
            "gossip-fanout": "the design's, such as 1 in default-node; 4 with a topology",
            "hand-off": "the design's, such as on in default-node",
            "rate": "Maelstrom's", "time-limit": "Maelstrom's",
        ])

    private static let ownSummaries = [
        "preset": """
        A whole design, such as blog-heap; other options override parts of it. (default: \
        default-node)
        """,
        "protocol": """
        Another design: a built-in protocol, such as flood or acked-flood, or a Python file. It \
        starts without the batches, hand-off and anti-entropy of default-node, and may lose values.
        """,
        "topology": """
        The links of a flood: grid, heap, tree4, a file, and more. Without a preset or protocol, \
        it selects a flood with repair.
        """,
        // With `--challenge`, the grid takes the place of Maelstrom's topology.
        "challenge": """
        Not needed, because Maelstrom's options select the challenge. It only makes the grid the \
        default topology of '--protocol'.
        """,
        "seed": "The seed of the node's random numbers. (default: random)",
    ]

    // MARK: Words that are meant for a harness

    /// The options of `gossip-lab test` that the node lacks. They include those of Maelstrom.
    private static let harnessOptions = [
        "-w", "--workload", "--bin", "--build", "--nodes-file", "--concurrency", "--availability",
        "--stress", "--forgiving", "--seq-kv", "--value-keys", "--consistency-models",
        "--key-count", "--max-txn-length", "--max-writes-per-key", "--format", "--store",
        "--test-count", "--runs", "--until-failure", "--must-pass", "--watch", "--real-time",
        "--log-stderr", "--log-net-send", "--log-net-recv",
    ]

    /// The end of an error about a word that belongs on the harness's command line.
    static let harnessAdvice = """
        belongs to a harness, which starts the node. Run 'gossip-lab test' with the node's path \
        after '--bin', and give the node's own options last, after '--'.
        """

    static func advice(forUnknownOption option: String) -> String? {
        if ["--verbose", "-v", "--debug"].contains(option) {
            return "To see the messages, run the node with 'gossip-lab test --log-net-send'."
        }
        return harnessOptions.contains(option) ? "It \(harnessAdvice)" : nil
    }
}
