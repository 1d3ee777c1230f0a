import ArgumentParser
import Formats

/// The help texts of `maelstrom-broadcast`, a node for the test harness Maelstrom.
///
/// The node starts from a base protocol, and applies the user's options on top of it. The texts
/// often name two defaults, one for each of these bases:
///
///     base           spreads values       batch interval   anti-entropy (periodic repair)
///     default node   through one hub      100 ms           vectors
///     plain flood    along the topology   0 ms             none
///
/// The options also choose the base. The first row that matches wins:
///
///     the options include                                   base
///     a preset or `--protocol`                              the one that they name
///     `--gossip-mode vectors`, which a flood cannot use     default node
///     another `--gossip-mode`, or `--topology`              plain flood
///     one for spreading or repair that a flood cannot use   default node
///     one that it can use, such as `--batch-interval`       plain flood
///     none of these                                         default node
///
/// So `--gossip-mode push` gives a flood with anti-entropy added. `--gossip-interval` alone keeps
/// the default node, because a plain flood has no anti-entropy whose interval it could set.
///
/// "The article" is Lakshya Singh's "Efficient Gossip in Distributed Systems", which this project
/// implements. The challenges 3a to 3e are Fly.io's standard broadcast tests.
extension MaelstromBroadcast {
    /// The command's name, and the description of how it behaves.
    ///
    /// Its paragraph on neighbours matters to a flood, but not to the hub. "Until then" means until
    /// Maelstrom's `topology` message, which suggests the neighbours, has arrived.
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
    /// Read "(default: 100ms; 0ms with --topology)" as: 100 ms in the default node, but 0 ms if
    /// `--topology` has changed the base.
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
