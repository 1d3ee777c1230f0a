/// A Plumtree node, with one epidemic broadcast tree per origin.
///
/// A tree is identified by its *root*, usually the origin of its values. For each tree, a node
/// divides its neighbours into *eager* peers, to which it pushes values, and *lazy* peers, to which
/// it only announces them (`IHave`). At first all peers are eager, so a tree starts as a flood.
///
/// Each direction of a link is eager or lazy on its own, and the sender keeps that state. The
/// receiver changes it with a message:
///
///     prune    "only announce to me"    sent when a duplicate arrives
///     graft    "push to me again"       sent when an announced value does not arrive in time
///
/// Once its tree has formed, a value costs n-1 messages in a cluster of n nodes, plus an
/// announcement each way on every lazy link. Links must be bidirectional. A lost announcement is
/// not sent again, so recovering from a partition also takes anti-entropy.
///
/// If the origins shared one tree, two values that spread at the same time could prune the same
/// cycle of links in two different places. That would split the tree until a graft repaired it.
///
/// Leitao, Pereira and Rodrigues, "Epidemic broadcast trees", 2007, without the optimization that
/// moves a tree to faster links.
struct PlumtreeNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    /// The time for which the node waits for an announced value before it asks for it.
    private let graftTimeout: TimeSpan
    /// The lazy peers, by the root of their tree.
    private var lazyPeers: [NodeID: NodeSet] = [:]
    /// The node's parent in the tree of each root: the neighbour that brought the root's first
    /// value, or to which the node last sent a graft.
    private var parents: [NodeID: NodeID] = [:]
    /// The neighbour that delivered the latest new value of each root.
    private var latestSenders: [NodeID: NodeID] = [:]
    /// The root of the latest value that the node has forwarded.
    private var latestRoot: NodeID?
    /// The values that the next `flush` forwards.
    private var pending: [PendingValue] = []
    /// The received announcements of values that the node lacked, earliest deadline first.
    private var announcements: [IHave] = []

    private struct RootedValue {
        let value: ValueID
        let root: NodeID
    }

    private struct PendingValue: Hashable, Sendable {
        let value: ValueID
        let root: NodeID
        /// The neighbour that pushed it; nil if it came without a tree, as from a client.
        let source: NodeID?
    }

    /// An announcement of a value that another node holds.
    private struct IHave: Hashable, Sendable {
        let value: ValueID
        let root: NodeID
        let holder: NodeID
        /// The time at which the node asks for the value if it still lacks it.
        let deadline: Instant
    }

    /// The types of messages. A message can *carry* values, which delivers them, and *name* values,
    /// which only refers to them. Its `numbers` give the root of each value, in this order:
    ///
    ///     values     carried[0]  carried[1]  named[0]
    ///     numbers    its root    its root    its root
    private enum Verb {
        /// Carries values, and announces the named values.
        static let push = "push"
        /// Requests the named values, and asks the receiver to push in their trees from now on.
        static let graft = "graft"
        /// Asks the receiver to stop pushing in some trees. It has no values, only their roots.
        static let prune = "prune"
    }

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        graftTimeout = broadcastProtocol.rule.graftTimeout ?? .zero
    }

    /// Returns the sends that wait for a timer, so that the dashboard can say why a value is still
    /// missing. Queued values wait for `event`, such as the next batch. Values that were only
    /// announced to this node wait for its graft.
    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        let graft = AwaitedEvent(noun: "a graft", isRepair: true)
        return [
            PlannedSend(pending.map(\.value), awaiting: event),
            PlannedSend(announcements.map(\.value), to: id, awaiting: graft),
        ]
    }

    var estimatedBytes: Int {
        let bytesPerSetEntry = 32
        let bytesPerNodeEntry = 12
        return bytesPerSetEntry * lazyPeers.capacity
            + bytesPerNodeEntry * (parents.capacity + latestSenders.capacity)
            + pending.bufferBytes + announcements.bufferBytes
    }

    /// Reports the eager and the lazy links in the tree of the latest value.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        guard let latestRoot else { return NodeReport() }
        let lazy = lazyPeers[latestRoot] ?? NodeSet()
        return NodeReport(
            fields: [
                ProtocolField("latest root", .nodes([latestRoot])),
                ProtocolField("lazy peers", .nodes(neighbors.filter(lazy.contains))),
            ], links: neighbors.filter { !lazy.contains($0) })
    }

    // MARK: Forwarding

    /// Queues a value that has come without a tree, as from a client or by anti-entropy.
    /// This node becomes its root.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        pending.append(PendingValue(value: value, root: id, source: nil))
    }

    /// Sends each neighbour one message with the pending values that did not come from it. A value
    /// is only announced if the neighbour is a lazy peer in its tree, and is otherwise carried.
    mutating func flush(on host: inout some NodeHost) {
        for neighbor in host.neighbors {
            var eager: [RootedValue] = []
            var lazy: [RootedValue] = []
            for item in pending where item.source != neighbor {
                let rooted = RootedValue(value: item.value, root: item.root)
                let isLazy = lazyPeers[item.root]?.contains(neighbor) ?? false
                if isLazy { lazy.append(rooted) } else { eager.append(rooted) }
            }
            if eager.isEmpty && lazy.isEmpty { continue }

            // In the statistics, a message with only announcements counts as repair.
            let kind: Message.Kind = eager.isEmpty ? .repair : .dissemination
            send(Verb.push, kind, carrying: eager, naming: lazy, to: neighbor, on: &host)
        }

        latestRoot = pending.last?.root ?? latestRoot
        pending.removeAll(keepingCapacity: true)
    }

    private func send(
        _ verb: String, _ kind: Message.Kind, carrying carried: [RootedValue] = [],
        naming named: [RootedValue] = [], to destination: NodeID, on host: inout some NodeHost
    ) {
        let controlMessage = ControlMessage(
            verb, naming: named.map(\.value), numbers: (carried + named).map(\.root.index))
        host.send(controlMessage, kind, carrying: carried.map(\.value), to: destination)
    }

    // MARK: Receiving

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        // If the cluster has just switched to Plumtree, this may be a message of the previous
        // protocol. Unless it has a known verb and a root for each carried value, the node takes
        // its values as if from a client, and ignores the rest.
        let canNumbersBeRoots =
            controlMessage.numbers.count >= values.count
            && controlMessage.numbers.allSatisfy((0..<nodeCount).contains)
        guard canNumbersBeRoots else { return learnAndTake(values, from: source, on: &host) }

        let roots = controlMessage.numbers.map { NodeID($0) }
        let namedWithRoots = zip(controlMessage.namedValues, roots.dropFirst(values.count))
        switch controlMessage.verb {
        case Verb.push:
            receivePushed(zip(values, roots).map(RootedValue.init), from: source, on: &host)
            receiveAnnounced(namedWithRoots.map(RootedValue.init), from: source, on: &host)
        case Verb.prune:
            receivePrune(inTreesOf: roots, from: source)
        case Verb.graft:
            receiveGraft(for: namedWithRoots.map(RootedValue.init), from: source, on: &host)
        default: learnAndTake(values, from: source, on: &host)
        }
    }

    private mutating func receivePushed(
        _ pushed: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        var rootsToPrune = ListsByNeighbor<NodeID>()
        for item in pushed {
            let root = item.root
            let isNew = host.learn(item.value, from: source)
            if isNew {
                parents[root] = parents[root] ?? source
                latestSenders[root] = source
                pending.append(PendingValue(value: item.value, root: root, source: source))
            } else if let neighbor = neighborToPrune(inTreeOf: root, afterDuplicateFrom: source),
                !rootsToPrune[neighbor].contains(root)
            {
                rootsToPrune.append(root, for: neighbor)
            }
        }

        for neighbor in rootsToPrune.neighbors {
            let prune = ControlMessage(Verb.prune, numbers: rootsToPrune[neighbor].map(\.index))
            host.send(prune, .repair, to: neighbor)
        }
    }

    /// Returns the neighbour that should stop pushing to this node; nil if there is none.
    ///
    /// That is usually the `sender` of the duplicate, but never the parent. Suppose that the parent
    /// and another neighbour take turns in being faster. Pruning each when it is slower would prune
    /// both, and neither would push any more. So if the parent's copy is the duplicate, the other
    /// neighbour is pruned although it was faster.
    private func neighborToPrune(inTreeOf root: NodeID, afterDuplicateFrom sender: NodeID)
        -> NodeID?
    {
        guard sender == parents[root] else { return sender }

        // The node does not record who delivered each value, so it assumes that the faster
        // neighbour was the latest sender.
        let latestSender = latestSenders[root]
        return latestSender == sender ? nil : latestSender
    }

    private mutating func receiveAnnounced(
        _ announced: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        // While any announcement waits, the timer is set to the earliest deadline.
        let isTimerSet = !announcements.isEmpty
        for item in announced where !host.holds(item.value) {
            let deadline = host.now + graftTimeout
            announcements.append(
                IHave(value: item.value, root: item.root, holder: source, deadline: deadline))
        }
        if !isTimerSet { host.set(firstStrategyTimer, at: announcements.first?.deadline) }
    }

    private mutating func receivePrune(inTreesOf roots: [NodeID], from source: NodeID) {
        for root in roots { lazyPeers[root, default: NodeSet()].insert(source) }
    }

    private mutating func receiveGraft(
        for wanted: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        let held = wanted.filter { host.holds($0.value) }
        for item in wanted { lazyPeers[item.root]?.remove(source) }
        if !held.isEmpty { send(Verb.push, .repair, carrying: held, to: source, on: &host) }
    }

    // MARK: Grafting

    /// Sends a graft for each announced value that is overdue. If several announcements of a value
    /// are due, the first holder is asked now, and the next after another time-out.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        let due = announcements.prefix { $0.deadline <= host.now }
        announcements.removeFirst(due.count)

        var wanted = ListsByNeighbor<RootedValue>()
        var requested = ValueSet()
        for announcement in due where !host.holds(announcement.value) {
            let value = announcement.value
            let root = announcement.root
            let holder = announcement.holder

            let isFirstHolder = requested.insert(value)
            if isFirstHolder {
                wanted.append(RootedValue(value: value, root: root), for: holder)
                parents[root] = holder
            } else {
                // Another holder is being asked for this value, so this holder must wait again.
                let deadline = host.now + graftTimeout
                announcements.append(
                    IHave(value: value, root: root, holder: holder, deadline: deadline))
            }
        }

        for holder in wanted.neighbors {
            send(Verb.graft, .repair, naming: wanted[holder], to: holder, on: &host)
        }
        host.set(firstStrategyTimer, at: announcements.first?.deadline)
    }
}

/// The contents of messages that are being put together, as one list for each neighbour.
private struct ListsByNeighbor<Element> {
    /// The neighbours that have a list, in order of first use. A dictionary has no stable order,
    /// but the messages need one.
    private(set) var neighbors: [NodeID] = []
    private var lists: [NodeID: [Element]] = [:]

    subscript(neighbor: NodeID) -> [Element] { lists[neighbor] ?? [] }

    mutating func append(_ element: Element, for neighbor: NodeID) {
        if lists[neighbor] == nil { neighbors.append(neighbor) }
        lists[neighbor, default: []].append(element)
    }
}

extension DisseminationRule {
    private static let graftTimeoutKey = SettingKey("graft-timeout", default: TimeSpan.seconds(1))

    package static func plumtree(graftTimeout: TimeSpan = .seconds(1)) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "plumtree", routing: .scenarioTopology, strategyType: { _ in PlumtreeNode.self },
            reporting: .init(monitor: PlumtreeMonitor()),
            wording: .init(summary: "along a tree, and announced on all other links"))
        return DisseminationRule(
            settings: [graftTimeoutKey.setting(graftTimeout)], traits: traits)
    }

    /// The time after which a node asks for a value that was only announced to it.
    package var graftTimeout: TimeSpan? {
        get { self[Self.graftTimeoutKey] }
        set { self[Self.graftTimeoutKey] = newValue }
    }
}
