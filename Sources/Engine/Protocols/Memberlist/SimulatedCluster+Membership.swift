/// The state of the failure detector.
extension SimulatedCluster {
    func memberView(of node: NodeID) -> MemberView? {
        simulation.outages.states[node.index] == .down
            ? nil : nodes.all[node.index].member.map(MemberView.init)
    }

    /// Prefers an undetected outage, then the rumour about `favorite`, then the oldest rumour.
    func failureRumor(about favorite: NodeID?, memory: TimeSpan) -> FailureRumor? {
        guard current.detectsFailures else { return nil }
        let log = watchLog.alarms
        let states = simulation.outages.states
        if let unnoticed = log.unnoticedOutage, states[unnoticed.node.index] != .running {
            return FailureRumor(unnoticed.node, since: unnoticed.start, nodeCount: states.count)
        }
        let current = log.alarms.filter { rumor in
            simulation.now - rumor.latest <= memory || rumor.count(.suspect, states) > 0
        }
        return current.last { $0.node == favorite } ?? current.first
    }

    /// Returns the latest outage after which all other live nodes have declared the node dead; nil
    /// if no recent suspicion has ended that way.
    func latestDetection(names: NodeNames) -> MonitoredCluster.Detection? {
        let states = simulation.outages.states
        for rumor in watchLog.alarms.alarms.reversed() where states[rumor.node.index] != .running {
            let others = states.indices.filter { $0 != rumor.node.index && states[$0] != .down }
            let verdicts = others.compactMap { rumor.beliefs[$0] }.filter { $0.status == .dead }
            guard verdicts.count == others.count, let last = verdicts.map(\.at).max(),
                let alarm = rumor.alarm, alarm > rumor.start
            else { continue }
            return MonitoredCluster.Detection(
                name: names[rumor.node], firstSuspicion: alarm - rumor.start,
                lastVerdict: last - rumor.start)
        }
        return nil
    }

    /// The number of live nodes that some node has declared dead (false positives).
    var declaredDeadCount: Int {
        var declaredDead = NodeSet()
        for (node, state) in zip(nodes.all, simulation.outages.states) where state != .down {
            for (other, entry) in node.member?.list.changed ?? [] where entry.status == .dead {
                declaredDead.insert(other)
            }
        }
        return declaredDead.count { simulation.outages.states[$0.index] != .down }
    }

    /// The membership lists of all nodes; nil if they run no failure detector.
    var membership: MembershipMatrix? {
        guard current.detectsFailures else { return nil }
        var probes: [MembershipMatrix.IndirectProbe] = []
        var rows: [MembershipMatrix.Row?] = []
        for (node, state) in zip(nodes.all, simulation.outages.states) {
            guard state != .down, let member = node.member else {
                rows.append(state == .down ? nil : MembershipMatrix.Row())
                continue
            }
            var row = MembershipMatrix.Row()
            for (other, entry) in member.list.changed {
                if entry.status == .suspect { row.suspects.insert(other) }
                if entry.status == .dead { row.dead.insert(other) }
            }
            rows.append(row)
            guard state == .running, let probe = member.probe, probe.step == .watching else {
                continue
            }
            probes.append(
                MembershipMatrix.IndirectProbe(
                    source: member.id, target: probe.node, helpers: probe.helpers,
                    deadline: probe.deadline))
        }
        probes.sort { ($0.deadline, $0.source) < ($1.deadline, $1.source) }
        return MembershipMatrix(rows: rows, probes: probes)
    }

    /// The packets that the failure detectors of all nodes have sent, and their bytes.
    var probeTraffic: (packets: Int, bytes: Int) {
        nodes.all.compactMap(\.member?.traffic).reduce((0, 0)) { ($0.0 + $1.0, $0.1 + $1.1) }
    }
}

extension HostedNode {
    /// The node's failure detector; nil if it has none.
    var member: SWIMNode? { strategy(as: SWIMNode.self) }
}

extension MemberView {
    fileprivate init(_ member: SWIMNode) {
        count = member.list.count
        entries = member.list.changed.map { node, entry in
            Entry(
                node: node, status: entry.status, isForgotten: !entry.isKnown, since: entry.since)
        }
        healthScore = member.health
        probed = member.probe?.node
    }
}
