/// The dependency graph of transactions: an edge leads to a transaction that must come later.
///
/// The first nodes are the transactions. Auxiliary nodes connect groups of transactions, so that
/// two groups do not need an edge for every pair.
struct DependencyGraph {
    /// The kinds of edges, from a first transaction to a second.
    struct Kinds: OptionSet, Hashable {
        let rawValue: UInt8

        /// The second overwrote what the first wrote.
        static let writeWrite = Kinds(rawValue: 1)
        /// The second read what the first wrote.
        static let writeRead = Kinds(rawValue: 2)
        /// An anti-dependency: the second overwrote what the first had read.
        static let readWrite = Kinds(rawValue: 4)
        /// The same client sent the first, and then the second.
        static let process = Kinds(rawValue: 8)
        /// The first had ended when the second began.
        static let realtime = Kinds(rawValue: 16)
        /// The continuation of an edge of another kind through an auxiliary node.
        static let continuation = Kinds(rawValue: 32)

        /// The data dependencies, which follow from what transactions read and wrote.
        static let data: Kinds = [.writeWrite, .writeRead, .readWrite, .continuation]
    }

    struct Edge {
        let source: Int32
        let target: Int32
        let kind: Kinds
        /// The version that was written or read; -1 for an ordering edge.
        let version: Int32
    }

    private(set) var nodeCount: Int
    private(set) var edges: [Edge] = []
    /// The self-loops of transactions that read their own later writes.
    private(set) var loops: [Edge] = []
    /// True if any transaction has a data dependency. Self-dependencies count for registers.
    private(set) var hasDataDependencies = false
    /// True for registers, where a transaction is known to have overwritten only what it read.
    /// Transactions may then depend on themselves.
    let hasRegisters: Bool
    /// The kinds of ordering edges in the graph.
    private var timeKinds: Kinds = []

    init(transactionCount: Int, hasRegisters: Bool) {
        self.hasRegisters = hasRegisters
        nodeCount = transactionCount
        edges.reserveCapacity(transactionCount * 4)
    }

    /// Adds an edge.
    mutating func add(_ kind: Kinds, from source: Int32, to target: Int32, version: Int32 = -1) {
        guard source != target || hasRegisters else { return }
        if Kinds.data.contains(kind) {
            hasDataDependencies = true
        } else {
            timeKinds.formUnion(kind)
        }
        let edge = Edge(source: source, target: target, kind: kind, version: version)
        if source != target {
            edges.append(edge)
        } else if kind == .writeRead {
            loops.append(edge)
        }
    }

    /// Returns true if the graph has an ordering edge of the kinds of `time`.
    func hasOrderingEdges(_ time: Cycle.OrderingLevel) -> Bool {
        !timeKinds.isDisjoint(with: time.kinds)
    }

    private mutating func link(_ source: Int32, to target: Int32, version: Int32 = -1) {
        edges.append(Edge(source: source, target: target, kind: .continuation, version: version))
    }

    private mutating func addNode() -> Int32 {
        defer { nodeCount += 1 }
        return Int32(nodeCount)
    }

    /// Adds edges from every source to every target, which is a transaction with the version that
    /// it wrote. O(sources + targets).
    mutating func connect(
        _ kind: Kinds, from sources: [Int32], to targets: [(transaction: Int32, version: Int32)]
    ) {
        guard sources.count * targets.count > 4 * (sources.count + targets.count) else {
            for source in sources {
                for (target, version) in targets {
                    add(kind, from: source, to: target, version: version)
                }
            }
            return
        }
        hasDataDependencies = true
        // A source that is also a target must reach every target but itself. It gets an edge to the
        // chain of the targets before it, and another to the chain of the targets after it.
        var indices: [Int32: (first: Int, last: Int)] = [:]
        for (index, target) in targets.enumerated() {
            indices[target.transaction, default: (index, index)].last = index
        }
        let up = chain(targets)
        let down = chain(targets.reversed())
        for source in sources {
            guard let (first, last) = indices[source] else {
                add(kind, from: source, to: up[targets.count - 1])
                continue
            }
            if first > 0 { add(kind, from: source, to: up[first - 1]) }
            if last < targets.count - 1 {
                add(kind, from: source, to: down[targets.count - 2 - last])
            }
            for (target, version) in targets[first...last] {
                add(kind, from: source, to: target, version: version)
            }
        }
    }

    /// Returns auxiliary nodes, where node i reaches targets 0 through i.
    private mutating func chain(_ targets: [(transaction: Int32, version: Int32)]) -> [Int32] {
        var nodes: [Int32] = []
        for (target, version) in targets {
            let node = addNode()
            link(node, to: target, version: version)
            if let last = nodes.last { link(node, to: last) }
            nodes.append(node)
        }
        return nodes
    }

    /// An invocation or a completion, for the real-time order.
    struct Event {
        let index: Int
        let transaction: Int32
        let isCompletion: Bool
    }

    /// Adds the real-time order: a transaction follows all transactions that completed before it
    /// began.
    ///
    /// `events` are the relevant invocations and completions, in history order.
    mutating func addRealtime(_ events: [Event]) {
        var latest: Int32?
        var hasSuccessors = false
        for event in events {
            if event.isCompletion {
                // Completions without an invocation between them share a node.
                let node = (hasSuccessors ? nil : latest) ?? addNode()
                if let latest, latest != node { link(latest, to: node) }
                (latest, hasSuccessors) = (node, false)
                edges.append(
                    Edge(source: event.transaction, target: node, kind: .realtime, version: -1))
            } else if let latest {
                link(latest, to: event.transaction)
                hasSuccessors = true
                timeKinds.formUnion(.realtime)
            }
        }
    }
}
