/// A Plumtree node, with one epidemic broadcast tree per origin.
///
/// Values are pushed eagerly along their origin's tree. The other links are lazy: they carry only
/// announcements (`IHave`), from which a node notices that the tree is broken and grafts a link
/// onto it. A tree starts as a flood, and a node that receives a duplicate prunes the link that
/// brought it. A tree is identified by its root, which is the origin of its values.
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
    /// The values that the next `flush` forwards.
    private var pending: [PendingValue] = []
    /// The received announcements of values that the node lacked, earliest deadline first.
    private var announcements: [IHave] = []

    /// A value with the root of its tree.
    private struct RootedValue {
        let value: ValueID
        let root: NodeID
    }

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

    // MARK: Forwarding

    /// Queues a value that has come without a tree. This node becomes its root.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        pending.append(PendingValue(value: value, root: id, source: nil))
    }

    /// Sends each neighbour one message with the pending values that did not come from it. A value
    /// is carried if the link is in its tree, and is otherwise only announced.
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

            let kind: Message.Kind = eager.isEmpty ? .repair : .dissemination
            send(Verb.push, kind, carrying: eager, naming: lazy, to: neighbor, on: &host)
        }

        latestRoot = pending.last?.root ?? latestRoot
        pending.removeAll(keepingCapacity: true)
    }

    /// Sends values and announcements, each with the root of its tree.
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
        // After a change of protocol, the numbers of a message may mean something else.
        guard controlMessage.numbers.count >= values.count,
            controlMessage.numbers.allSatisfy((0..<nodeCount).contains)
        else { return learnAndTake(values, from: source, on: &host) }

        let roots = controlMessage.numbers.map { NodeID($0) }
        let namedWithRoots = zip(controlMessage.named, roots.dropFirst(values.count))
        switch controlMessage.verb {
        case Verb.push:
            receivePushed(zip(values, roots).map(RootedValue.init), from: source, on: &host)
            receiveAnnounced(namedWithRoots.map(RootedValue.init), from: source, on: &host)
        case Verb.prune:
            for root in roots { lazyPeers[root, default: NodeSet()].insert(source) }
        case Verb.graft:
            receiveGraft(for: namedWithRoots.map(RootedValue.init), from: source, on: &host)
        default: learnAndTake(values, from: source, on: &host)
        }
    }

    /// Queues the pushed values that are new, and prunes a link from the tree of each duplicate.
    private mutating func receivePushed(
        _ pushed: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        // The array fixes the order of the messages, because a dictionary has no stable order.
        var rootsToPrune: [NodeID: [NodeID]] = [:]
        var neighborsToPrune: [NodeID] = []
        for item in pushed {
            let root = item.root
            if host.learn(item.value, from: source) {
                parents[root] = parents[root] ?? source
                latestSenders[root] = source
                pending.append(PendingValue(value: item.value, root: root, source: source))
                continue
            }

            // The parent must stay. If the duplicate is the parent's, prune the neighbour that
            // delivered the latest new value instead.
            let neighbor = parents[root] == source ? (latestSenders[root] ?? source) : source
            if neighbor == parents[root] { continue }

            let isListed = rootsToPrune[neighbor]?.contains(root) ?? false
            if isListed { continue }
            if rootsToPrune[neighbor] == nil { neighborsToPrune.append(neighbor) }
            rootsToPrune[neighbor, default: []].append(root)
        }

        for neighbor in neighborsToPrune {
            let controlMessage = ControlMessage(
                Verb.prune, numbers: rootsToPrune[neighbor]?.map(\.index) ?? [])
            host.send(controlMessage, .repair, to: neighbor)
        }
    }

    /// Starts a time-out for each announced value that the node lacks.
    private mutating func receiveAnnounced(
        _ announced: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        let isTimerSet = !announcements.isEmpty
        for item in announced where !host.holds(item.value) {
            let deadline = host.now + graftTimeout
            announcements.append(
                IHave(value: item.value, root: item.root, holder: source, deadline: deadline))
        }
        if !isTimerSet { host.set(firstStrategyTimer, at: announcements.first?.deadline) }
    }

    /// Puts the link to `source` back into the trees of the `wanted` values, and sends the values.
    private mutating func receiveGraft(
        for wanted: [RootedValue], from source: NodeID, on host: inout some NodeHost
    ) {
        let held = wanted.filter { host.holds($0.value) }
        for item in wanted { lazyPeers[item.root]?.remove(source) }
        if !held.isEmpty { send(Verb.push, .repair, carrying: held, to: source, on: &host) }
    }

    // MARK: Grafting

    /// Grafts a link for each announced value that is overdue. One holder is asked at a time; the
    /// next is asked after another time-out.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        let due = announcements.prefix { $0.deadline <= host.now }
        announcements.removeFirst(due.count)

        // The array fixes the order of the messages, because a dictionary has no stable order.
        var wanted: [NodeID: [RootedValue]] = [:]
        var holders: [NodeID] = []
        var requested = ValueSet()
        for announcement in due where !host.holds(announcement.value) {
            let value = announcement.value
            let root = announcement.root
            let holder = announcement.holder

            let isFirstHolder = requested.insert(value)
            if isFirstHolder {
                if wanted[holder] == nil { holders.append(holder) }
                wanted[holder, default: []].append(RootedValue(value: value, root: root))
                parents[root] = holder
            } else {
                let deadline = host.now + graftTimeout
                announcements.append(
                    IHave(value: value, root: root, holder: holder, deadline: deadline))
            }
        }

        for holder in holders {
            send(Verb.graft, .repair, naming: wanted[holder] ?? [], to: holder, on: &host)
        }
        host.set(firstStrategyTimer, at: announcements.first?.deadline)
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
