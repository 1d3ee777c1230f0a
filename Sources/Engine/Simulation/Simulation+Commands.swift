/// The commands of users and scripts, including a switch of protocols.
extension Simulation {
    /// Carries out a command immediately; ignored if the run is over.
    mutating func apply(_ command: LiveCommand, _ nodes: inout some ClusterNodes) {
        guard phase != .finished else { return }
        switch command {
        case .broadcast(let node):
            broadcastManually(broadcastAt: node, &nodes)
        case .change(let change):
            let previousOverlay = current.overlay
            let previousProtocol = current.broadcastProtocol
            change.apply(to: &current)
            record(.changed(change))
            if current.overlay != previousOverlay {
                relayBatches.close()
                buildLinks()
            }
            carryOut(change, &nodes)
            adaptRounds(after: previousProtocol)
        case .partition(let kind):
            faults.removeAll { $0.cut != nil && $0.isManuallyHealable }
            begin(.partition(kind), cause: .command, &nodes)
        case .strike(let fault):
            begin(fault, cause: .command, &nodes)
        case .message(let command):
            alter(command)
        case .heal:
            endFaults(&nodes, where: \.isManuallyHealable)
        case .healLinks(let links):
            endFaults(&nodes) {
                $0.cause == .command && $0.fault.links.map(links.isSame) ?? false
            }
        case .restart(let node), .resume(let node):
            // A bare `restart` comes here for every node, and the work below is O(nodes).
            guard outages.isStopped(node) else { return }

            let isRestart = command == .restart(node)
            for index in faults.indices {
                faults[index].release(node, isDown: isRestart, nodeCount: scenario.nodeCount)
            }
            faults.removeAll(where: \.isEmpty)
            updateRoutes(of: nodes)
            applyNodeFaults(&nodes)
        }
    }

    private mutating func carryOut(_ change: LiveChange, _ nodes: inout some ClusterNodes) {
        switch change {
        case .overlay, .broadcastProtocol:
            notifyNodes(&nodes)
        case .network(let model):
            precondition(
                (model.delivery == .ideal) == isIdeal,
                "deliveries are scheduled in one way throughout a run")
            network.model = model
        case .rate, .pace:
            pacer = ValuePacer(current)
            pacer?.postpone(at: now)
            pacer?.count(outages.states, holdings)
            clients.setRate(current.workload.rate, at: now)
            if phase == .operating && !isOperationOverdue { scheduleOperation() }
        case .nemesis(let nemesis):
            endFaults(&nodes, where: \.isFromNemesis)
            if phase == .operating { begin(nemesis) }
        }
    }

    /// Tells every running node about a change. Paused nodes learn of it when they resume, and
    /// crashed nodes restart with the new protocol.
    private mutating func notifyNodes(_ nodes: inout some ClusterNodes) {
        for index in 0..<scenario.nodeCount {
            let node = NodeID(index)
            switch outages.states[index] {
            case .running: notify(node, of: &nodes)
            case .paused: outdatedNodes.insert(node)
            case .down: break
            }
        }
    }

    /// Tells `node` the current protocol. Its host knows its neighbours.
    mutating func notify(_ node: NodeID, of nodes: inout some ClusterNodes) {
        prepare(node, of: &nodes)
        nodes.change(node, to: current.broadcastProtocol, at: now, on: &self)
    }

    /// Starts a nemesis. The timelines of the previous nemesis stay in the queue, but have no
    /// effect.
    private mutating func begin(_ nemesis: Nemesis) {
        let first = timelines.count
        retiredTimelineCount = first
        timelines += NemesisTimeline.timelines(of: nemesis)
        for timeline in first..<timelines.count {
            queue.insert(.fault(.turn(timeline)), at: now)
        }
    }
}
