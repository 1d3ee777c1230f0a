/// A fault of the network or of nodes that is simulated for some time and then undone.
///
/// This type says only what goes wrong. A fault is started by a `ScheduledFault` of the scenario,
/// by a command, or at random by the `Nemesis`.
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

    /// Returns the fault as text. If its nodes were typed as a percentage, pass that `share`: the
    /// text is then `kill 30%`, and does not list the nodes that the seed has chosen.
    package func text(with share: FaultShare?) -> String {
        // The nodes or links with the percentage, such as `30%` or `30%|n3`; nil without a share.
        let typedTarget = share?.targetText(in: links)
        return switch self {
        case .partition(let kind): "partition \(kind.rawValue)"
        case .cut(let links): "cut \(typedTarget ?? links.description)"
        case .loss(let links, let messageShare):
            "loss \(messageShare) \(typedTarget ?? links.description)"
        case .duplication(let links, let messageShare):
            "duplicate \(messageShare) \(typedTarget ?? links.description)"
        case .clog(let links, let delay): "clog \(delay) \(typedTarget ?? links.description)"
        case .kill(let target): "kill \(typedTarget ?? target.description)"
        case .pause(let target): "pause \(typedTarget ?? target.description)"
        }
    }
}

/// A fault of a scenario, with its start and end.
public struct ScheduledFault: Hashable, Sendable {
    /// The fault. Assigning it clears `share`, which described the nodes of the previous fault.
    public var fault: Fault {
        didSet { share = nil }
    }
    /// The percentage, as in `kill 30%`, from which nodes of `fault` were drawn; nil if they were
    /// not given as a percentage. A scenario draws them again when its seed or its size changes.
    package var share: FaultShare?
    /// The start, measured from the start of the run.
    public var start: TimeSpan
    /// The end, measured from the start of the run and later than `start`; nil if the fault lasts
    /// at least until clients stop.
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
        let beginning = "\(fault.text(with: share)) at \(start)"
        guard let end else { return beginning }
        return "\(beginning) for \(end - start)"
    }
}
