/// The stand-in for real nodes inside a `LiveSimulation`.
///
/// Where a simulated node would handle an input, this type only collects it in `dueInputs`, for the
/// owner of the simulation to pass on. The nodes' values are known only from their messages and
/// replies.
struct RemoteNodes: ClusterNodes {
    /// Services have the numbers from `count` on.
    let count: Int
    /// The inputs that have become due, in order. `LiveSimulation.advance` takes them.
    var dueInputs: [LiveSimulation.DueInput] = []

    init(count: Int) {
        self.count = count
    }

    mutating func receive(
        _ content: Message.Content, number: Int, from source: NodeID, by node: NodeID,
        on host: inout some NodeHost
    ) {
        dueInputs.append(.message(number: number, from: source, to: node))

        // A node holds the values that it receives. A service holds none.
        let isService = node.index >= count
        if isService { return }
        for value in content.values { _ = host.learn(value, from: source) }
    }

    mutating func serve(_ operation: ClientOperation, on host: inout some NodeHost) {
        dueInputs.append(.request(operation))
    }

    mutating func carryOut(_ change: NodeChange, of nodes: NodeSet, in scenario: Scenario) {
        dueInputs.append(.change(nodes, change))
    }

    // Real nodes start by themselves, and have their own timers and protocol.

    func start(_ node: NodeID, at now: Instant, on host: inout some NodeHost) {}

    func fire(_ timer: Int, of node: NodeID, at now: Instant, on host: inout some NodeHost) {}

    func change(
        _ node: NodeID, to newProtocol: BroadcastProtocol, at now: Instant,
        on host: inout some NodeHost
    ) {}
}
