import ArgumentParser
import Formats

/// The help texts of `maelstrom-broadcast`, a node for the test harness Maelstrom.
///
/// The node starts from a base protocol, and applies the user's options on top of it. The options
/// also choose that base (`NodeOptions` has the exact rule), so a help text may name two defaults:
///
///     command line             base           batch interval   anti-entropy
///     no options               default node   100 ms           vectors
///     --gossip-interval 2s     default node   100 ms           vectors, every 2 s
///     --topology heap          plain flood    0 ms             none
///     --batch-interval 200ms   plain flood    200 ms           none
///     --gossip-mode push       plain flood    0 ms             push
///     --protocol hub           hub alone      0 ms             only the hub's own repair
///
/// Anti-entropy is the periodic repair of losses, and `vectors` and `push` are two of its modes.
/// The default node is a hub with batches and anti-entropy. In a flood, each node forwards new
/// values to its neighbours. By default, those are all nodes until Maelstrom suggests neighbours in
/// its `topology` message.
///
/// "The article" is Lakshya Singh's "Efficient Gossip in Distributed Systems", which this project
/// implements. The challenges 3a to 3e are Fly.io's standard broadcast tests.
extension MaelstromBroadcast {
    /// The command's name, and the description of how it behaves.
    static let configuration = CommandConfiguration(
        commandName: "maelstrom-broadcast",
        abstract:
            "A node for Maelstrom's broadcast workload. Without options, it passes challenges 3a to 3e.",
        usage: "maelstrom-broadcast [<name> ...] [<options>]",
        discussion: """
            Reads requests from stdin and writes replies to stdout, one JSON object per line. \
            Diagnostics go to stderr.

            Without options, the node runs the preset 'default-node': a hub collects all values and \
            sends them to the other nodes ten times a second, and anti-entropy takes them around \
            cuts and dead nodes. The article's designs are 'blog-heap' and 'blog-heap-batched'.

            To change one option of a preset, name the preset too. Without a preset, options that \
            a plain flood can run, such as '--topology' or '--batch-interval', select that flood. \
            An option that it cannot run, such as '--gossip-interval', keeps the default node. A \
            flood sends each value only once, so partitions and crashes need anti-entropy, such \
            as '--gossip-mode push'. The node logs its protocol when it starts.

            Without '--topology' or '--preset', the node uses the neighbours that Maelstrom \
            suggests, and all nodes until then. Without '--seed', the seed is random, but a \
            random topology is the same for all nodes.

            '--node-count' and the options for clients, the network and faults have no effect \
            here, because Maelstrom provides those.
            """,
        version: Release.description)

    /// The commands with which `--help` begins.
    private static let examples = [
        "maelstrom-broadcast",
        "maelstrom-broadcast blog-heap-batched",
        "maelstrom-broadcast default-node --batch-interval 200ms",
        "maelstrom-broadcast --topology heap --batch-interval 50ms --gossip-mode push",
    ]

    /// The content of `--help`. The node shares its options with the simulator, so `summaries` and
    /// `defaults` hold just the texts that differ for the node.
    ///
    /// In a text such as "(default: 100ms; 0ms with --topology)", the first value is that of the
    /// default node, and the second applies if the option after "with" has changed the base.
    static let shortHelp = ShortHelp(
        examples,
        options: [
            "protocol", "topology", "fanout", "batch-interval", "gossip-mode", "preset", "data-dir",
        ],
        takesScenario: true,
        summaries: [
            "protocol": """
            A built-in protocol, such as hub or acked-flood, or a Python file. (default: hub; \
            flood with --topology, --batch-interval or --gossip-mode push)
            """,
            "topology": """
            The links of a flood: grid, heap, tree4, a file, and more. The hub needs none. \
            (default: Maelstrom's)
            """,
            "batch-interval": """
            The batch interval; 0ms sends values at once. (default: 100ms; 0ms with \
            --protocol, --topology or --gossip-mode push)
            """,
            "gossip-mode": """
            The anti-entropy mode, such as push or vectors. (default: vectors; none with \
            --protocol, --topology or --batch-interval)
            """,
            // With `--challenge`, the grid takes the place of Maelstrom's topology.
            "challenge": """
            Not needed, because Maelstrom's options select the challenge. It only makes the \
            grid a flood's default topology.
            """,
            "seed": "The seed of the node's random numbers. (default: random)",
        ],
        defaults: [
            "gossip-interval": "1s in default-node, otherwise 5s",
            "gossip-fanout": "1 in default-node, otherwise 5",
            "rate": "Maelstrom's", "time-limit": "Maelstrom's",
        ])
}
