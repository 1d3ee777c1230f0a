/// The dependency graph of transactions: an edge leads to a transaction that must come later.
///
/// A *data dependency* follows from what two transactions read and wrote, and an *ordering edge*
/// from when they ran.
///
/// The first nodes are the transactions. Auxiliary nodes connect groups of transactions, so that
/// two groups do not need an edge for every pair. A path through auxiliary nodes counts as one
/// edge, of the kind that it starts with:
///
///     reader A ──readWrite──▶             ──continuation──▶ writer C
///                             (auxiliary)
///     reader B ──readWrite──▶             ──continuation──▶ writer D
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

        static let data: Kinds = [.writeWrite, .writeRead, .readWrite, .continuation]
    }

    struct Edge {
        /// The `version` of an edge that has none.
        static var noVersion: Int32 { -1 }

        let source: Int32
        let target: Int32
        let kind: Kinds
        /// The number of the version that was written or read; `noVersion` for an ordering edge,
        /// and for an edge to an auxiliary node.
        let version: Int32
    }

    /// A transaction, with a version that it wrote.
    typealias Write = (transaction: Int32, version: Int32)

    private(set) var nodeCount: Int
    private(set) var edges: [Edge] = []
    /// The self-loops of transactions that read their own later writes.
    private(set) var selfLoops: [Edge] = []
    /// True if the keys are *registers*: each holds a single value that writes replace, rather than
    /// a growing list. Only then may a transaction depend on itself.
    let hasRegisters: Bool
    /// True if any transaction has a data dependency, with registers even on itself.
    private(set) var hasDataDependencies = false
    /// The kinds of ordering edges (`process` and `realtime`) in the graph.
    private var orderingKinds: Kinds = []

    init(transactionCount: Int, hasRegisters: Bool) {
        self.hasRegisters = hasRegisters
        nodeCount = transactionCount
        edges.reserveCapacity(transactionCount * 4)
    }

    /// Adds an edge. An edge from a transaction to itself never enters `edges`. Without registers,
    /// it is ignored. With registers, it counts for `hasDataDependencies`, and a `writeRead` is
    /// kept in `selfLoops`: the transaction has read a value that it wrote only later.
    mutating func add(
        _ kind: Kinds, from source: Int32, to target: Int32, version: Int32 = Edge.noVersion
    ) {
        let isSelfLoop = source == target
        if isSelfLoop && !hasRegisters { return }

        if Kinds.data.contains(kind) {
            hasDataDependencies = true
        } else {
            orderingKinds.formUnion(kind)
        }

        let edge = Edge(source: source, target: target, kind: kind, version: version)
        if !isSelfLoop {
            edges.append(edge)
        } else if kind == .writeRead {
            selfLoops.append(edge)
        }
    }

    func hasOrderingEdges(_ level: Cycle.OrderingLevel) -> Bool {
        !orderingKinds.isDisjoint(with: level.kinds)
    }

    private mutating func addContinuation(
        from source: Int32, to target: Int32, version: Int32 = Edge.noVersion
    ) {
        edges.append(Edge(source: source, target: target, kind: .continuation, version: version))
    }

    private mutating func addAuxiliaryNode() -> Int32 {
        defer { nodeCount += 1 }
        return Int32(nodeCount)
    }

    // MARK: Edges between groups

    /// Adds edges from every source to every target. O(sources + targets).
    mutating func connect(_ kind: Kinds, from sources: [Int32], to targets: [Write]) {
        // Auxiliary nodes cost about four edges per target, so they pay off only for large groups.
        let pairCount = sources.count * targets.count
        if pairCount > 4 * (sources.count + targets.count) {
            connectThroughChains(kind, from: sources, to: targets)
            return
        }

        for source in sources {
            for target in targets {
                add(kind, from: source, to: target.transaction, version: target.version)
            }
        }
    }

    /// Connects the groups through two chains of auxiliary nodes.
    ///
    /// A source that is also a target must reach every target but itself. It gets an edge to the
    /// chain of the targets before it, and another to the chain of the targets after it. For
    /// the targets A, B, C and D, the source C gets edges to p1 and s0, and a source E only to p3:
    ///
    ///     p0 ◀─ p1 ◀─ p2 ◀─ p3     the prefix nodes
    ///     ▼     ▼     ▼     ▼
    ///     A     B     C     D
    ///     ▲     ▲     ▲     ▲
    ///     s3 ─▶ s2 ─▶ s1 ─▶ s0     the suffix nodes
    private mutating func connectThroughChains(
        _ kind: Kinds, from sources: [Int32], to targets: [Write]
    ) {
        hasDataDependencies = true

        // The first and the last index of each transaction in `targets`.
        var spans: [Int32: (first: Int, last: Int)] = [:]
        for (index, target) in targets.enumerated() {
            spans[target.transaction, default: (index, index)].last = index
        }

        // Prefix node i reaches the first i + 1 targets, and suffix node i the last i + 1.
        let prefixNodes = addChain(to: targets)
        let suffixNodes = addChain(to: targets.reversed())

        for source in sources {
            guard let span = spans[source] else {
                // The source is not a target, so it gets the node that reaches all targets.
                add(kind, from: source, to: prefixNodes[targets.count - 1])
                continue
            }

            let countBefore = span.first
            let countAfter = targets.count - 1 - span.last
            if countBefore > 0 { add(kind, from: source, to: prefixNodes[countBefore - 1]) }
            if countAfter > 0 { add(kind, from: source, to: suffixNodes[countAfter - 1]) }
            // A source may be a target several times. The chains miss the targets in between.
            for target in targets[span.first...span.last] {
                add(kind, from: source, to: target.transaction, version: target.version)
            }
        }
    }

    /// Adds and returns auxiliary nodes, where node i reaches targets 0 through i.
    private mutating func addChain(to targets: [Write]) -> [Int32] {
        var nodes: [Int32] = []
        for target in targets {
            let node = addAuxiliaryNode()
            addContinuation(from: node, to: target.transaction, version: target.version)
            if let previous = nodes.last { addContinuation(from: node, to: previous) }
            nodes.append(node)
        }
        return nodes
    }

    // MARK: Real-time order

    /// An invocation or a completion, for the real-time order.
    struct Event {
        /// The position in the history.
        let index: Int
        let transaction: Int32
        let isCompletion: Bool
    }

    /// Adds the real-time order: a transaction follows all transactions that completed before it
    /// began.
    ///
    /// `events` are the relevant invocations and completions, in history order. Auxiliary nodes
    /// form a timeline: a completion leads into the timeline, and the timeline leads to each later
    /// invocation. If A and B end, C begins, D ends, and E begins:
    ///
    ///     A, B    D
    ///      ▼      ▼
    ///      t0 ──▶ t1     the timeline
    ///      ▼      ▼
    ///      C      E
    mutating func addRealtime(_ events: [Event]) {
        // The newest node of the timeline, and whether it already leads to an invocation.
        var timelineEnd: Int32?
        var endLeadsToInvocation = false
        for event in events {
            guard event.isCompletion else {
                // An invocation follows all completions so far, if there are any.
                if let timelineEnd {
                    addContinuation(from: timelineEnd, to: event.transaction)
                    endLeadsToInvocation = true
                    orderingKinds.formUnion(.realtime)
                }
                continue
            }

            // Completions without an invocation between them share a node. After an invocation, a
            // completion needs a new node, or it would seem to precede that invocation.
            let node: Int32
            if let timelineEnd, !endLeadsToInvocation {
                node = timelineEnd
            } else {
                node = addAuxiliaryNode()
                if let timelineEnd { addContinuation(from: timelineEnd, to: node) }
            }
            timelineEnd = node
            endLeadsToInvocation = false

            let edge = Edge(
                source: event.transaction, target: node, kind: .realtime, version: Edge.noVersion)
            edges.append(edge)
        }
    }
}
