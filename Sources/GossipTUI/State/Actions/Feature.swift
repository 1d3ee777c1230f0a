import Engine

/// Something that an action needs, and that a mode or real nodes may lack.
///
/// `Action.features` lists the needs of each action, and `ActionContext.refusal` says why one is
/// missing. For example, changing the topology needs `clusterSettings`, which a race lacks.
/// *Real nodes* are the user's own programs, which run in place of a simulated cluster.
enum Feature {
    /// Further simulated clusters, for a race or a lesson.
    case simulator
    case realNodes
    /// A protocol whose settings the dashboard controls.
    case protocolSettings
    /// A workload whose nodes spread values.
    case values
    /// Clients that broadcast.
    case broadcasts
    case topology
    /// A number of nodes that can change.
    case nodeCount
    /// The single messages of a cluster.
    case messages
    /// Dropping, duplicating and delaying a single message.
    case messageCommands
    /// The panes of the views.
    case panes
    /// A single topology and protocol, which can change.
    case clusterSettings
    /// Nodes that run, and are not just recorded.
    case liveNodes
    /// Nodes that use the links of the given topology.
    case givenLinks
    /// Nodes that accept a command at the moment shown.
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
    /// The features that the action needs. A refusal names the first that is missing.
    var features: [Feature] {
        switch self {
        case .quit, .close, .point, .help, .menu, .input, .puzzle: []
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
        case .run(.toggleRace), .run(.race), .run(.intro), .run(.play), .run(.reset), .run(.wave):
            [.simulator]
        case .run(.again), .run(.back), .run(.shrink): []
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
        // A race has maps, spreads and statistics of its own.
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
        case .toggleLink: [.topology, .clusterSettings, .liveNodes, .givenLinks, .commands]
        case .cycleBatchInterval: [.protocolSettings, .clusterSettings]
        case .addNode, .removeNode: [.nodeCount, .clusterSettings]
        case .broadcast: [.broadcasts, .liveNodes, .commands]
        case .toggleCut, .cutInHalves, .openPartitionMenu, .partition, .heal, .killOrRestart,
            .pauseOrResume:
            [.liveNodes, .commands]
        case .commands(let commands): commands.flatMap(\.equivalentAction.features)
        }
    }
}

extension LiveCommand {
    /// The action of a key that needs the same features as this command.
    fileprivate var equivalentAction: ClusterAction {
        switch self {
        case .broadcast(let node): .broadcast(at: node)
        case .change(let change) where change.overlay != nil: .nextTopology
        case .change(.broadcastProtocol): .cycleBatchInterval
        // Any other command needs only what a fault needs.
        default: .heal
        }
    }
}
