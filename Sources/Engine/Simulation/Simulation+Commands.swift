/// The commands that a user or a script gives to a running simulation.
extension Simulation {
    /// Carries out a command immediately; ignored if the run is over.
    mutating func apply(_ command: ClusterCommand, _ nodes: inout some ClusterNodes) {
        guard phase != .finished else { return }
        switch command {
        case .broadcast(let node):
            broadcastManually(at: node, &nodes)
        case .change(let change):
            changeScenario(change, &nodes)
            // A new loss, or a drop that is yet to strike, may delay values on the new routes.
            updateRoutes(of: nodes)
        case .partition(let kind):
            // The new partition replaces the cuts that `heal` would end. They are removed without
            // updating the network, so that `begin` changes the links in a single step.
            faults.end { $0.blocksLinks && $0.isManuallyHealable }
            begin(.partition(kind), cause: .command, &nodes)
        case .strike(let fault):
            begin(fault, cause: .command, &nodes)
        case .message(let command):
            updateRoutes(of: nodes)
            alterMessage(command)
        case .heal:
            endFaults(&nodes, where: \.isManuallyHealable)
        case .healLinks(let links):
            heal(links, &nodes)
        case .restart(let node):
            release(node, from: .kill, &nodes)
        case .resume(let node):
            release(node, from: .pause, &nodes)
        }
    }

    /// Ends the faults that commands have put on exactly `links`: cuts, losses, duplications and
    /// delays.
    private mutating func heal(_ links: LinkGroup, _ nodes: inout some ClusterNodes) {
        endFaults(&nodes) { active in
            guard active.cause == .command, let faultyLinks = active.fault.links else {
                return false
            }
            return links.isSame(as: faultyLinks)
        }
    }

    /// Restarts or resumes `node` alone, whatever faults have stopped it.
    private mutating func release(
        _ node: NodeID, from stoppage: ActiveFault.Stoppage, _ nodes: inout some ClusterNodes
    ) {
        // Skip running nodes: the work below is O(nodes), and one `restart` may name every node.
        guard outages.isPausedOrDown(node) else { return }

        faults.release(node, from: stoppage)
        updateRoutes(of: nodes)
        applyNodeFaults(&nodes)
    }

    // MARK: Changes of settings

    private mutating func changeScenario(_ change: ScenarioChange, _ nodes: inout some ClusterNodes)
    {
        let previousProtocol = currentScenario.broadcastProtocol
        updateScenario(with: change)
        putIntoEffect(change, &nodes)
        adaptConvergenceTests(previousProtocol: previousProtocol)
    }

    private mutating func putIntoEffect(_ change: ScenarioChange, _ nodes: inout some ClusterNodes)
    {
        switch change {
        case .topology, .broadcastProtocol:
            notifyNodes(&nodes)
        case .network(let model):
            precondition(
                (model.delivery == .ideal) == isNetworkIdeal,
                "deliveries are scheduled in one way throughout a run")
            network.model = model
        case .rate, .pace:
            adoptWorkload()
        case .nemesis(let nemesis):
            endFaults(&nodes, where: \.isFromNemesis)
            if phase == .operating { faults.start(nemesis, at: now, in: &queue) }
        }
    }

    /// Times the operations by the current workload. The wait for the next operation begins now.
    private mutating func adoptWorkload() {
        operations.adoptPace(of: currentScenario, outages.states, holdings, at: now)
        clients.setRate(currentScenario.workload.rate, at: now)

        // An operation that waits for an idle client will schedule the next one when it begins.
        if phase == .operating && !operations.isWaitingForClient { scheduleOperation() }
    }

    /// Tells every running node about a change. Paused nodes learn of it when they resume, and
    /// crashed nodes restart with the new protocol.
    private mutating func notifyNodes(_ nodes: inout some ClusterNodes) {
        for index in 0..<initialScenario.nodeCount {
            let node = NodeID(index)
            switch outages.states[index] {
            case .running: notifyOfProtocol(node, of: &nodes)
            case .paused: outages.deferSettings(of: node)
            case .down: break
            }
        }
    }

    /// Tells `node` the current protocol. This is also called after a change of topology, and the
    /// node then gets its new neighbours from the simulation.
    mutating func notifyOfProtocol(_ node: NodeID, of nodes: inout some ClusterNodes) {
        makeActingNode(node, of: &nodes)
        nodes.change(node, to: currentScenario.broadcastProtocol, at: now, on: &self)
    }
}
