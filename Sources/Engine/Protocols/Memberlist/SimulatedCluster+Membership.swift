/// The state of the failure detectors (`SWIMNode`) of all nodes, for the dashboard and reports.
///
/// An outage is a crash or a pause. A `FailureRumor` records how the suspicion about one node has
/// spread: the belief of each other node, and since when.
extension SimulatedCluster {
    /// Returns the member list of `node`; nil if it is down or has no failure detector.
    func memberView(of node: NodeID) -> MemberView? {
        guard simulation.outages.states[node.index] != .down else { return nil }
        return nodes.all[node.index].member.map(MemberView.init)
    }

    /// Returns the rumour to show, by the first rule that applies:
    ///
    /// 1. An outage that no node has noticed yet.
    /// 2. The latest active rumour about `favorite`.
    /// 3. The oldest active rumour.
    ///
    /// A rumour is active if a belief has changed within `memory`, or a live node still suspects.
    func failureRumor(about favorite: NodeID?, memory: TimeSpan) -> FailureRumor? {
        guard current.detectsFailures else { return nil }
        let log = watchLog.suspicions
        let states = simulation.outages.states

        if let unnoticed = log.unnoticedOutage, states[unnoticed.node.index] != .running {
            return FailureRumor(unnoticed.node, since: unnoticed.start, nodeCount: states.count)
        }

        let active = log.alarms.filter { rumor in
            simulation.now - rumor.latest <= memory || rumor.count(.suspect, states) > 0
        }
        return active.last { $0.node == favorite } ?? active.first
    }

    /// Returns the latest outage after which all other live nodes have declared the node dead; nil
    /// if no recent suspicion has ended that way.
    func latestDetection(names: NodeNames) -> MonitoredCluster.Detection? {
        let states = simulation.outages.states
        for rumor in watchLog.suspicions.alarms.reversed()
        where states[rumor.node.index] != .running {
            let others = states.indices.filter { $0 != rumor.node.index && states[$0] != .down }
            let verdicts = others.compactMap { rumor.beliefs[$0] }.filter { $0.status == .dead }
            guard verdicts.count == others.count, let lastVerdict = verdicts.map(\.at).max()
            else { continue }

            // A rumour that starts with its first suspicion has no known outage as its cause.
            guard let firstSuspicion = rumor.alarm, firstSuspicion > rumor.start else { continue }

            return MonitoredCluster.Detection(
                name: names[rumor.node], firstSuspicion: firstSuspicion - rumor.start,
                lastVerdict: lastVerdict - rumor.start)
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

    /// The membership lists of all nodes, and the indirect probes in progress; nil if the nodes run
    /// no failure detector. A node that is down has no row.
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

            if state == .running, let probe = member.probe, probe.step == .awaitingIndirectAck {
                probes.append(
                    MembershipMatrix.IndirectProbe(
                        source: member.id, target: probe.node, helpers: probe.helpers,
                        deadline: probe.deadline))
            }
        }

        probes.sort { ($0.deadline, $0.source) < ($1.deadline, $1.source) }
        return MembershipMatrix(rows: rows, probes: probes)
    }

    /// The packets that the failure detectors of all nodes have sent, and their bytes.
    var probeTraffic: (packets: Int, bytes: Int) {
        var total = (packets: 0, bytes: 0)
        for traffic in nodes.all.compactMap(\.member?.traffic) {
            total.packets += traffic.packets
            total.bytes += traffic.bytes
        }
        return total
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
