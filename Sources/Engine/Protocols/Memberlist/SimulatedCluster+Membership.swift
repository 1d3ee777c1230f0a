/// The state of the failure detectors (`SWIMNode`) of all nodes, for the dashboard and reports.
extension SimulatedCluster {
    /// Returns the member list of `node`; nil if it is down or has no failure detector.
    func memberView(of node: NodeID) -> MemberView? {
        guard simulation.outages.states[node.index] != .down else { return nil }
        return nodes.all[node.index].failureDetector.map(MemberView.init)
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

        // The log's `alarms` are the latest rumours, oldest first.
        let active = log.alarms.filter { rumor in
            let hasChangedLately = simulation.now - rumor.lastChangedAt <= memory
            return hasChangedLately || rumor.liveBelieverCount(.suspect, states) > 0
        }
        return active.last { $0.node == favorite } ?? active.first
    }

    /// Returns the latest outage after which all other live nodes have declared the node dead; nil
    /// if no recent suspicion has ended that way.
    func latestDetection(names: NodeNames) -> MonitoredCluster.Detection? {
        let states = simulation.outages.states
        for rumor in watchLog.suspicions.alarms.reversed() {
            let isInOutage = states[rumor.node.index] != .running
            guard isInOutage else { continue }

            // A verdict is an observer's belief that the node is dead. Each observer must have one.
            let observers = states.indices.filter { $0 != rumor.node.index && states[$0] != .down }
            let verdicts = observers.compactMap { rumor.beliefs[$0] }.filter { $0.status == .dead }
            guard verdicts.count == observers.count, let lastVerdict = verdicts.map(\.at).max()
            else { continue }

            // `rumor.start` is the start of the outage that caused the rumour or, if no such outage
            // is known, the time of the first suspicion. Detection times need a known outage.
            guard let firstSuspicion = rumor.firstSuspectedAt else { continue }
            let followsKnownOutage = firstSuspicion > rumor.start
            guard followsKnownOutage else { continue }

            return MonitoredCluster.Detection(
                name: names[rumor.node], timeToFirstSuspicion: firstSuspicion - rumor.start,
                timeUntilAllDeclaredDead: lastVerdict - rumor.start)
        }
        return nil
    }

    /// The number of live nodes that some live node has declared dead (false positives).
    var declaredDeadCount: Int {
        var declaredDead = NodeSet()
        for (node, state) in zip(nodes.all, simulation.outages.states) where state != .down {
            // `updatedEntries` omits only nodes that have always counted as alive.
            for (other, entry) in node.failureDetector?.memberList.updatedEntries ?? []
            where entry.status == .dead {
                declaredDead.insert(other)
            }
        }
        return declaredDead.count { simulation.outages.states[$0.index] != .down }
    }

    /// The membership lists of all nodes, and the indirect probes in progress; nil if the nodes run
    /// no failure detector. The row of a node that is down is nil.
    var membership: MembershipMatrix? {
        guard current.detectsFailures else { return nil }

        var probes: [MembershipMatrix.IndirectProbe] = []
        var rows: [MembershipMatrix.Row?] = []
        for (node, state) in zip(nodes.all, simulation.outages.states) {
            if state == .down {
                rows.append(nil)
                continue
            }
            guard let detector = node.failureDetector else {
                // A live node without a failure detector suspects no node.
                rows.append(MembershipMatrix.Row())
                continue
            }

            var row = MembershipMatrix.Row()
            for (other, entry) in detector.memberList.updatedEntries {
                if entry.status == .suspect { row.suspects.insert(other) }
                if entry.status == .dead { row.dead.insert(other) }
            }
            rows.append(row)

            if state == .running, let probe = detector.prober.probe,
                probe.step == .awaitingIndirectAck
            {
                probes.append(
                    MembershipMatrix.IndirectProbe(
                        source: detector.gossiper.id, target: probe.target, helpers: probe.helpers,
                        deadline: probe.deadline))
            }
        }

        probes.sort { ($0.deadline, $0.source) < ($1.deadline, $1.source) }
        return MembershipMatrix(rows: rows, probes: probes)
    }

    var probeTraffic: (packets: Int, bytes: Int) {
        var total = (packets: 0, bytes: 0)
        for traffic in nodes.all.compactMap(\.failureDetector?.gossiper.traffic) {
            total.packets += traffic.packets
            total.bytes += traffic.bytes
        }
        return total
    }
}

extension HostedNode {
    var failureDetector: SWIMNode? { strategy(as: SWIMNode.self) }
}

extension MemberView {
    fileprivate init(_ detector: SWIMNode) {
        memberCount = detector.memberList.count
        entries = detector.memberList.updatedEntries.map { node, entry in
            Entry(
                node: node, status: entry.status, isForgotten: !entry.isKnown, since: entry.since)
        }
        healthScore = detector.gossiper.healthScore
        probed = detector.prober.probe?.target
    }
}
