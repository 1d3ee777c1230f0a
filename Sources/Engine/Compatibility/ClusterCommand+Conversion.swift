// Commands and changes have a public form and a form inside the package:
//
//     ClusterCommand <-> LiveCommand
//     ScenarioChange <-> LiveChange
//
// Programs may switch over the public enums, so only the package's enums can gain cases. The
// conversion from the public form is exact. The other direction approximates the newer cases.

extension LiveCommand {
    package init(_ command: ClusterCommand) {
        switch command {
        case .broadcast(let node): self = .broadcast(at: node)
        case .change(let change): self = .change(LiveChange(change))
        case .partition(let kind): self = .partition(kind)
        case .strike(let fault): self = .strike(fault)
        case .heal: self = .heal
        case .healLinks(let links): self = .healLinks(links)
        case .restart(let node): self = .restart(node)
        case .resume(let node): self = .resume(node)
        }
    }
}

extension ClusterCommand {
    init(_ command: LiveCommand) {
        switch command {
        case .broadcast(let node): self = .broadcast(at: node)
        case .change(let change): self = .change(ScenarioChange(change))
        case .partition(let kind): self = .partition(kind)
        case .strike(let fault): self = .strike(fault)
        case .heal: self = .heal
        case .healLinks(let links): self = .healLinks(links)
        case .restart(let node): self = .restart(node)
        case .resume(let node): self = .resume(node)
        case .message:
            // The public enum has no case for a command on a single message. Such a command
            // appears as one without any effect: the healing of no links.
            let noNodes = NodeGroup.nodes(NodeSet())
            self = .healLinks(LinkGroup(from: noNodes, to: noNodes, isMutual: false))
        }
    }
}

extension LiveChange {
    package static func topology(_ topology: Topology) -> LiveChange { .overlay(topology.overlay) }

    package init(_ change: ScenarioChange) {
        switch change {
        case .topology(let topology): self = .overlay(topology.overlay)
        case .broadcastProtocol(let newProtocol): self = .broadcastProtocol(newProtocol)
        case .network(let network): self = .network(network)
        case .rate(let rate): self = .rate(rate)
        case .nemesis(let nemesis): self = .nemesis(nemesis)
        }
    }
}

extension ScenarioChange {
    /// Creates the public form of a change. A topology that `Topology` lacks appears as the grid.
    /// A pace appears as the rate of one value per gap.
    init(_ change: LiveChange) {
        switch change {
        case .overlay(let overlay): self = .topology(Topology(overlay) ?? .grid)
        case .broadcastProtocol(let newProtocol): self = .broadcastProtocol(newProtocol)
        case .network(let network): self = .network(network)
        case .rate(let rate): self = .rate(rate)
        case .pace(.pauseAfterSpread(let gap)), .pace(.interval(let gap)):
            // A gap of zero would give an infinite rate.
            let positiveGap = max(gap, .microseconds(1))
            self = .rate(1 / positiveGap.inSeconds)
        case .nemesis(let nemesis): self = .nemesis(nemesis)
        }
    }
}

extension WatchedRun {
    /// Carries out a command immediately; does nothing if the run is over.
    public mutating func apply(_ command: ClusterCommand) { apply(LiveCommand(command)) }
}

extension RunHistory {
    /// Carries out a command at the present moment, after all events that are due now. Its time
    /// alone thus gives its place among the events.
    ///
    /// If the run was rewound, this discards the recorded future. Returns true if there was any.
    @discardableResult
    public mutating func apply(_ command: ClusterCommand) -> Bool { apply(LiveCommand(command)) }
}
