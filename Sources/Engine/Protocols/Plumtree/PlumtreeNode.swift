/// A Plumtree node, with one epidemic broadcast tree per origin.
///
/// Values are pushed eagerly along their origin's tree. The other links are lazy: they carry only
/// announcements (`IHave`), from which a node notices that the tree is broken and grafts a link
/// onto it. A tree starts as a flood, and a node that receives a duplicate prunes the link that
/// brought it.
///
/// A value costs n-1 messages, plus an announcement each way on every lazy link. Links must be
/// bidirectional. Lost announcements are not retried, so cuts also need anti-entropy. A single
/// shared tree would work only for one value at a time: two concurrent values can prune a cycle in
/// two places.
///
/// Leitao, Pereira and Rodrigues, "Epidemic broadcast trees", 2007, without the optimization that
/// moves a tree to faster links.
struct PlumtreeNode: DisseminationStrategy {
    private let id: NodeID
    private let nodeCount: Int
    private let graftTimeout: TimeSpan
    /// The neighbours that get only announcements of values, by the root of their tree.
    private var lazyPeers: [NodeID: NodeSet] = [:]
    /// The node's parent in the tree of each root. The parent is never pruned, or two values in
    /// flight could disconnect the node from both sides.
    private var parents: [NodeID: NodeID] = [:]
    /// The neighbour that delivered the latest new value of each root.
    private var latestSenders: [NodeID: NodeID] = [:]
    /// The root of the latest value that the node has forwarded.
    private var latestRoot: NodeID?
    private var pending: [PendingValue] = []
    /// The pending announcements, earliest deadline first.
    private var announcements: [IHave] = []

    /// A value that waits to be forwarded.
    private struct PendingValue: Hashable, Sendable {
        let value: ValueID
        let root: NodeID
        /// The node that sent it; nil for a client or an exchange.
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

    /// The verbs of messages. A message's numbers are the roots of the values that it carries,
    /// followed by the roots of the values that it names.
    private enum Verb {
        /// Carries values, and announces the named values.
        static let push = "push"
        /// Adds the link to the trees of the named values, and requests those values.
        static let graft = "graft"
        /// Removes the link from the trees with these roots.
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

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        let graft = AwaitedEvent(noun: "a graft", isRepair: true)
        return [
            PlannedSend(pending.map(\.value), awaiting: event),
            PlannedSend(announcements.map(\.value), to: id, awaiting: graft),
        ]
    }

    var estimatedBytes: Int {
        32 * lazyPeers.capacity + 12 * (parents.capacity + latestSenders.capacity)
            + pending.bufferBytes
            + announcements.bufferBytes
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

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        pending.append(PendingValue(value: value, root: id, source: nil))
    }

    mutating func flush(on host: inout some NodeHost) {
        for neighbor in host.neighbors {
            let pending = pending.filter { $0.source != neighbor }
            if pending.isEmpty { continue }
            let isEager = pending.map { lazyPeers[$0.root]?.contains(neighbor) != true }
            let eager = zip(pending, isEager).filter(\.1).map(\.0)
            let lazy = zip(pending, isEager).filter { !$0.1 }.map(\.0)
            send(
                Verb.push, eager.isEmpty ? .repair : .dissemination,
                eager.map { ($0.value, $0.root) }, naming: lazy.map { ($0.value, $0.root) },
                to: neighbor, on: &host)
        }
        latestRoot = pending.last?.root ?? latestRoot
        pending.removeAll(keepingCapacity: true)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        // After a change of protocol, the numbers of a message may mean something else.
        guard controlMessage.numbers.count >= values.count,
            controlMessage.numbers.allSatisfy((0..<nodeCount).contains)
        else { return learnAndTake(values, from: source, on: &host) }

        let roots = controlMessage.numbers.map { NodeID($0) }
        let named = zip(controlMessage.named, roots.dropFirst(values.count))
        switch controlMessage.verb {
        case Verb.push:
            take(Array(zip(values, roots)), from: source, on: &host)
            note(Array(named), from: source, on: &host)
        case Verb.prune:
            for root in roots { lazyPeers[root, default: NodeSet()].insert(source) }
        case Verb.graft:
            let found = named.filter { host.holds($0.0) }
            for (_, root) in named { lazyPeers[root]?.remove(source) }
            if !found.isEmpty { send(Verb.push, .repair, found, to: source, on: &host) }
        default: learnAndTake(values, from: source, on: &host)
        }
    }

    /// Handles eagerly pushed values, and prunes a link from the tree of each duplicate.
    private mutating func take(
        _ values: [(ValueID, NodeID)], from source: NodeID, on host: inout some NodeHost
    ) {
        var redundant: [NodeID: [NodeID]] = [:]
        var neighbors: [NodeID] = []
        for (value, root) in values {
            if host.learn(value, from: source) {
                parents[root] = parents[root] ?? source
                latestSenders[root] = source
                pending.append(PendingValue(value: value, root: root, source: source))
                continue
            }
            let neighbor = parents[root] == source ? latestSenders[root] ?? source : source
            if neighbor == parents[root] || redundant[neighbor]?.contains(root) == true {
                continue
            }
            if redundant[neighbor] == nil { neighbors.append(neighbor) }
            redundant[neighbor, default: []].append(root)
        }
        for neighbor in neighbors {
            let controlMessage = ControlMessage(
                Verb.prune, numbers: redundant[neighbor]?.map(\.index) ?? [])
            host.send(controlMessage, .repair, to: neighbor)
        }
    }

    private mutating func note(
        _ values: [(ValueID, NodeID)], from source: NodeID, on host: inout some NodeHost
    ) {
        let isTimerSet = !announcements.isEmpty
        for (value, root) in values where !host.holds(value) {
            announcements.append(
                IHave(
                    value: value, root: root, holder: source, deadline: host.now + graftTimeout))
        }
        if !isTimerSet { host.set(firstStrategyTimer, at: announcements.first?.deadline) }
    }

    /// Grafts a link for each announced value that is overdue. One holder is asked at a time; the
    /// next is asked after another time-out.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        let due = announcements.prefix { $0.deadline <= host.now }
        announcements.removeFirst(due.count)
        var asked = ValueSet()
        var wanted: [NodeID: [(ValueID, NodeID)]] = [:]
        var holders: [NodeID] = []
        for announcement in due where !host.holds(announcement.value) {
            let (value, root, holder) = (
                announcement.value, announcement.root, announcement.holder
            )
            guard asked.insert(value) else {
                announcements.append(
                    IHave(
                        value: value, root: root, holder: holder, deadline: host.now + graftTimeout)
                )
                continue
            }
            if wanted[holder] == nil { holders.append(holder) }
            wanted[holder, default: []].append((value, root))
            parents[root] = holder
        }
        for holder in holders {
            send(Verb.graft, .repair, [], naming: wanted[holder] ?? [], to: holder, on: &host)
        }
        host.set(firstStrategyTimer, at: announcements.first?.deadline)
    }

    /// Sends values and announcements, each with the root of its tree.
    private func send(
        _ verb: String, _ kind: Message.Kind, _ values: [(ValueID, NodeID)],
        naming named: [(ValueID, NodeID)] = [], to destination: NodeID,
        on host: inout some NodeHost
    ) {
        let controlMessage = ControlMessage(
            verb, naming: named.map(\.0), numbers: (values + named).map(\.1.index))
        host.send(controlMessage, kind, carrying: values.map(\.0), to: destination)
    }
}

extension DisseminationRule {
    private static let graftTimeoutKey = SettingKey("graft-timeout", default: TimeSpan.seconds(1))

    /// Returns the rule of `PlumtreeNode`.
    package static func plumtree(graftTimeout: TimeSpan = .seconds(1)) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "plumtree", routing: .given, strategyType: { _ in PlumtreeNode.self },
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
