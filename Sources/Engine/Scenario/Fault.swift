/// A fault of the network or of nodes that is simulated for some time and then undone.
public enum Fault: Hashable, Sendable {
    /// Partitions the network in this way, between randomly chosen nodes.
    case partition(PartitionKind)
    /// Blocks these links.
    case cut(LinkGroup)
    /// Loses this share of the messages over these links, in addition to the loss of the network
    /// model.
    case loss(LinkGroup, share: Double)
    /// Delivers this share of the messages over these links twice.
    case duplication(LinkGroup, share: Double)
    /// Delays messages over these links by this time.
    case clog(LinkGroup, by: TimeSpan)
    /// Crashes the nodes: their values, their timers and the messages that arrive meanwhile are
    /// lost. When the fault ends, they restart without any values.
    case kill(NodeTarget)
    /// Pauses the nodes; messages that arrive meanwhile wait for them.
    case pause(NodeTarget)

    /// The links that the fault affects; nil for node faults, and for a partition, whose links are
    /// drawn at random.
    public var links: LinkGroup? {
        switch self {
        case .cut(let links), .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            links
        case .partition, .kill, .pause: nil
        }
    }

    /// True if the fault affects links, false if it affects nodes.
    public var isOfLinks: Bool {
        switch self {
        case .partition, .cut, .loss, .duplication, .clog: true
        case .kill, .pause: false
        }
    }

    /// True if the fault lets no message pass its links.
    package var isCut: Bool {
        switch self {
        case .partition, .cut: true
        case .loss, .duplication, .clog, .kill, .pause: false
        }
    }
}

extension Fault: CustomStringConvertible {
    /// The fault as users write it: `cut n3|*`, `loss 0.3 n0>n1`, `clog 500ms *|*`, `kill one`.
    public var description: String { text(with: nil) }

    /// Returns the fault as text, with `share` in place of its nodes unless that is nil.
    package func text(with share: FaultShare?) -> String {
        let place = share?.place(in: links)
        return switch self {
        case .partition(let kind): "partition \(kind.rawValue)"
        case .cut(let links): "cut \(place ?? links.description)"
        case .loss(let links, let share): "loss \(share) \(place ?? links.description)"
        case .duplication(let links, let share): "duplicate \(share) \(place ?? links.description)"
        case .clog(let links, let delay): "clog \(delay) \(place ?? links.description)"
        case .kill(let target): "kill \(place ?? target.description)"
        case .pause(let target): "pause \(place ?? target.description)"
        }
    }
}

/// A fault with its start and end.
public struct ScheduledFault: Hashable, Sendable {
    /// The fault.
    public var fault: Fault {
        didSet { share = nil }
    }
    /// The share from which nodes of `fault` were drawn; nil if they were named. A scenario draws
    /// them again when its seed or its size changes.
    package var share: FaultShare?
    /// The start, measured from the start of the run.
    public var start: TimeSpan
    /// The end, measured from the start of the run and later than `start`; nil if the fault lasts
    /// until clients stop, which ends all faults.
    public var end: TimeSpan?

    /// Creates a fault that lasts from `start` to `end`.
    public init(_ fault: Fault, from start: TimeSpan, to end: TimeSpan? = nil) {
        precondition(end.map { $0 > start } ?? true, "a fault must end after it begins")
        self.fault = fault
        self.start = start
        self.end = end
    }
}

extension ScheduledFault: CustomStringConvertible {
    /// The fault as users write it: `cut n3|* at 2s for 4s`.
    public var description: String {
        "\(fault.text(with: share)) at \(start)"
            + (end.map { " for \($0 - start)" } ?? "")
    }
}

/// The nodes that a fault affects: named nodes, or a number of random nodes as in Jepsen's nemesis.
public enum NodeTarget: Hashable, Sendable {
    /// These nodes.
    case nodes(NodeGroup)
    /// A random non-empty subset; every size from 1 to n is equally likely.
    case subset
    /// One random node.
    case one
    /// Random nodes: as many as possible, but fewer than a third.
    case minorityThird
    /// floor(n/2) random nodes.
    case minority
    /// floor(n/2) + 1 random nodes.
    case majority

    /// The targets from which Jepsen's nemesis draws, including all nodes.
    static let drawn: [NodeTarget] = [
        .subset, .one, .minorityThird, .minority, .majority, .nodes(.everyone),
    ]
}

extension NodeTarget: CustomStringConvertible {
    /// The target as users write it: the nodes, or `subset`, `one`, `minority-third`, `minority`,
    /// `majority`.
    public var description: String {
        switch self {
        case .nodes(let group): "\(group)"
        case .subset: "subset"
        case .one: "one"
        case .minorityThird: "minority-third"
        case .minority: "minority"
        case .majority: "majority"
        }
    }
}

extension NodeTarget {
    /// Returns the affected nodes in a cluster of `nodeCount`. Named nodes need no random numbers.
    ///
    /// The counts follow Jepsen's `db-nodes`, which takes the nodes from the shuffled cluster. The
    /// result is empty for `minority` with one node, and for `minorityThird` with up to three.
    func draw(nodeCount: Int, random: inout RandomStream) -> NodeGroup {
        if case .nodes(let group) = self { return group }
        var nodes = (0..<nodeCount).map(NodeID.init)
        random.shuffle(&nodes)
        let count =
            switch self {
            case .nodes: nodeCount
            case .subset: 1 + random.integer(below: nodeCount)
            case .one: 1
            case .minorityThird: (nodeCount - 1) / 3
            case .minority: nodeCount / 2
            case .majority: nodeCount / 2 + 1
            }
        return .nodes(NodeSet(nodes.prefix(count)))
    }
}
