/// A scenario with a name.
///
/// Programs may switch over these cases, so none will be added. ``Scenario/preset(named:)`` has all
/// presets.
///
/// "The challenge" is the broadcast challenge of Gossip Glomers, whose test harness is Maelstrom.
/// "The heap" is the topology ``Topology/heap``. "The article", the `blog` of the names, is
/// "Efficient Gossip in Distributed Systems",
/// https://blog.king-11.dev/posts/efficient-gossip-distributed-systems.
public enum Preset: String, CaseIterable, Hashable, Sendable {
    /// The challenge's load on Maelstrom's default topology, flooded without batching.
    case maelstromGrid = "maelstrom-grid"
    /// The article's fault-tolerant version: five nodes, all values pushed to 2 peers every 2 s.
    case blogFaultTolerant = "blog-fault-tolerant"
    /// The article's heap: flooded without batching, all values pushed to 5 peers every 5 s.
    case blogHeap = "blog-heap"
    /// The article's final version: the heap with 50 ms batches, including empty ones.
    case blogHeapBatched = "blog-heap-batched"

    /// A description in one line.
    public var summary: String { named.summary }

    /// The scenario of the preset.
    public var scenario: Scenario { named.scenario }

    private var named: NamedScenario {
        switch self {
        case .maelstromGrid: .maelstromGrid
        case .blogFaultTolerant: .blogFaultTolerant
        case .blogHeap: .blogHeap
        case .blogHeapBatched: .blogHeapBatched
        }
    }
}
