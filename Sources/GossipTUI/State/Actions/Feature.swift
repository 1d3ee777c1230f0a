import Engine

/// Something that an action needs, and that a mode or real nodes may lack.
///
/// `Action.features` lists the needs of each action, and `ActionContext.refusal` says why one is
/// missing. For example, changing the topology needs `clusterSettings`, which a race lacks.
enum Feature {
    /// Starting other simulated clusters, as for a race or a lesson. Real nodes lack it.
    case simulator
    /// Real nodes, which a simulated cluster lacks.
    case realNodes
    /// Protocol settings that the dashboard controls. Real nodes decide on their own how to send.
    case protocolSettings
    /// Nodes that spread values. Real nodes lack it if their workload has no values to spread.
    case values
    /// Clients that broadcast. Real nodes lack it under the same condition as `values`.
    case broadcasts
    /// A topology. Real nodes lack it under the same condition as `values`.
    case topology
    /// A number of nodes that can change. That of real nodes is fixed.
    case nodeCount
    /// The list of individual messages. A race lacks it, because each cluster has its own.
    case messages
    /// Dropping, duplicating and delaying an individual message. Real nodes and races lack it.
    case messageCommands
    /// The usual views with their panes. A race has a screen of its own.
    case panes
    /// Changing the topology or the protocol. In a race, each cluster keeps its own.
    case clusterSettings
    /// Nodes that run. They are missing if only a recording of real nodes is shown.
    case liveNodes
    /// Nodes that use the links of the given topology. Real nodes may form their own instead.
    case givenLinks
    /// Nodes that accept a command now. Real nodes do not while they start, or after a rewind.
    case commands

    /// True if the help lists the keys that need the feature even while it is missing.
    var isAlwaysInHelp: Bool {
        switch self {
        case .panes, .clusterSettings, .liveNodes, .givenLinks, .commands: true
        case .simulator, .realNodes, .protocolSettings, .values, .broadcasts, .topology, .nodeCount,
            .messages, .messageCommands:
            false
        }
    }
}

extension Action {
    /// The features that the action needs. A refusal gives the reason for the first missing one.
    var features: [Feature] {
        switch self {
        case .quit, .close, .mouse, .help, .menu, .input, .puzzle: []
        case .display(.histogram): [.values]
        case .display: []
        case .view(let action): action.features
        case .selection(.move), .selection(.node): []
        case .selection: [.values]
        case .message(.alter): [.messages, .messageCommands]
        case .message: [.messages]
        case .time(.stopAtMistake): [.realNodes, .liveNodes]
        case .time: []
        case .cluster(let action): action.features
        case .run(.newSeed), .run(.restart): [.liveNodes]
        case .run(.toggleRace), .run(.race), .run(.playIntro), .run(.startPlayground), .run(.reset),
            .run(.openThousandNodes):
            [.simulator]
        case .run(.again), .run(.returnToPrevious), .run(.shrink): []
        case .lesson: [.simulator]
        case .pareto(.toggleSearch): [.protocolSettings, .panes]
        case .pareto(.run): [.protocolSettings]
        case .pareto(.choose): []
        case .output(.saveTopology): [.topology]
        case .output(.export), .output(.share): []
        }
    }
}

extension ViewAction {
    fileprivate var features: [Feature] {
        switch self {
        // These views work in a race too, which draws its own versions of them.
        case .toggleStatistics, .toggleSpread, .open(.map), .open(.spread), .open(.statistics): []
        case .show(.value), .show(.tradeOff): [.values, .panes]
        case .next, .previous, .open, .show, .toggleUplink, .zoom, .scroll, .filterLog: [.panes]
        }
    }
}

extension ClusterAction {
    fileprivate var features: [Feature] {
        switch self {
        case .nextTopology, .previousTopology: [.topology, .clusterSettings, .liveNodes, .commands]
        case .pickLinkEnd: [.topology, .clusterSettings, .liveNodes, .givenLinks, .commands]
        case .cycleBatchInterval: [.protocolSettings, .clusterSettings]
        case .addNode, .removeNode: [.nodeCount, .clusterSettings]
        case .broadcast: [.broadcasts, .liveNodes, .commands]
        case .togglePartition, .cutInHalves, .openPartitionMenu, .partition, .heal, .killOrRestart,
            .pauseOrResume:
            [.liveNodes, .commands]
        case .commands(let commands): commands.flatMap(\.features)
        }
    }
}

extension ClusterCommand {
    /// The features that the command needs. A broadcast, a new topology and a new protocol need the
    /// same features as the keys for them.
    fileprivate var features: [Feature] {
        switch self {
        case .broadcast(let node): ClusterAction.broadcast(at: node).features
        case .change(let change) where change.topology != nil: ClusterAction.nextTopology.features
        case .change(.broadcastProtocol): ClusterAction.cycleBatchInterval.features
        default: [.liveNodes, .commands]
        }
    }
}
