import ArgumentParser
import Formats

/// The help texts.
///
/// The node starts from a base protocol, and applies the user's options on top of it. The options
/// also choose that base (`NodeOptions` has the exact rule), so for some options every value
/// changes the node, and their help names no default:
///
///     command line             base           batch interval   anti-entropy
///     no options               default node   100 ms           vectors
///     --gossip-interval 2s     default node   100 ms           vectors, every 2 s
///     --topology heap          plain flood    0 ms             none
///     --batch-interval 200ms   plain flood    200 ms           none
///     --gossip-mode push       plain flood    0 ms             push
///     --protocol hub           hub alone      0 ms             only the hub's own repair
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

            Without options, the node runs the preset 'default-node': a hub collects all values and \
            sends them to the other nodes ten times a second, and anti-entropy takes them around \
            cuts and dead nodes. The article's designs are 'blog-heap' and 'blog-heap-batched'.

            A preset, a protocol or a topology chooses another design. To change one option of a \
            preset, name the preset too, as in 'default-node --batch-interval 200ms'. Without a \
            design, options that a plain flood can run, such as '--batch-interval', select that \
            flood. An option that it cannot run, such as '--gossip-interval', keeps the default \
            node. A flood sends each value only once, so partitions and crashes need anti-entropy, \
            such as '--gossip-mode push'. The node logs its protocol when it starts.

            Without '--topology' or '--preset', the node uses the neighbours that Maelstrom \
            suggests, and all nodes until then. Without '--seed', the seed is random, but a \
            random topology is the same for all nodes.

            '--node-count' and the options for clients, the network and faults have no effect \
            here, because Maelstrom provides those.
            """,
        version: Release.description)

    /// The commands with which `--help` begins. On its own, the node would only wait for input, so
    /// a harness starts it in each of them.
    private static let examples = [
        "node=$(command -v maelstrom-broadcast)  # or $(scripts/build-node --quick)",
        #"./maelstrom test -w broadcast --bin "$node" --time-limit 20 -- blog-heap"#,
        #"gossip-lab test --challenge 3d --bin "$node" -- blog-heap"#,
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
        summaries: ownSummaries.merging(floodOptionSummaries) { own, _ in own },
        defaults: [
            "gossip-interval": "the design's, such as 1s in default-node; otherwise 5s",
            "gossip-fanout": "the design's, such as 1 in default-node; otherwise 5",
            "rate": "Maelstrom's", "time-limit": "Maelstrom's",
        ])

    private static let floodRemark = "Given alone, it selects a flood without repair."

    private static let ownSummaries = [
        "preset": """
        A whole design, such as blog-heap; other options override parts of it. Without options, \
        the node runs default-node.
        """,
        "protocol": """
        Another design: a built-in protocol, such as hub or acked-flood, or a Python file. Given \
        alone, it drops the batches and anti-entropy of default-node.
        """,
        "topology": "The links of a flood: grid, heap, tree4, a file, and more. \(floodRemark)",
        "batch-interval": """
        The batch interval; 0ms sends values at once. Without a design before it, it selects a \
        flood without repair. To keep the hub and its repair, write 'default-node \
        --batch-interval 200ms'.
        """,
        "gossip-mode": """
        The anti-entropy mode, such as push or vectors. Given alone, any mode but vectors selects \
        a flood.
        """,
        // With `--challenge`, the grid takes the place of Maelstrom's topology.
        "challenge": """
        Not needed, because Maelstrom's options select the challenge. It only makes the grid a \
        flood's default topology.
        """,
        "seed": "The seed of the node's random numbers. (default: random)",
    ]

    /// The summaries of the other options that select a flood, even with the simulator's default.
    private static var floodOptionSummaries: [String: String] {
        let names = [
            "send-empty-batches", "batch-clock", "gossip-peers", "strict-rounds",
            "legacy-memberlist",
        ]
        var summaries: [String: String] = [:]
        for setting in names.compactMap({ Setting.named($0) }) {
            summaries[setting.name] = "\(setting.helpWithoutDefault) \(floodRemark)"
        }
        return summaries
    }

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
