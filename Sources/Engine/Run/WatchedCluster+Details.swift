/// The data of the dashboard's value sets and membership matrix.
extension WatchedCluster {
    /// The statistics since the last change, with those that only the dashboard collects.
    var statistics: RunFigures {
        var statistics = measurements.statistics(at: now, in: phase)
        statistics.deliveries = watchLog.deliveries.histogram
        statistics.valueCost = valueCost(of: statistics.traffic, since: statistics.since)
        return statistics
    }

    /// Returns the cost per value of `traffic`, the messages and broadcasts since `start`.
    func valueCost(of traffic: TrafficCounts, since start: Instant) -> ValueCost? {
        let ledger = measurements.ledger
        // The last nodes to learn a value forward it with their next batch.
        let end = now - (current.broadcastProtocol.batching.interval ?? .zero)
        return watchLog.costs.mean(of: traffic) { value in
            ledger.hasArrived(value, from: start, by: end).map { $0 || phase == .finished }
        }
    }

    /// Returns the accepted values as ranges, ascending. Values that every live node is known to
    /// hold take no time; of the others, only the newest `limit` are included.
    func heldRanges(limit: Int) -> [HeldRange] {
        let ledger = measurements.ledger
        // Reads of real nodes may not have shown even old values.
        let settled = self is SimulatedCluster ? min(ledger.firstOpen, ledger.valueCount) : 0
        var ranges: [HeldRange] = []
        if settled > 0 {
            ranges = [HeldRange(values: 0...settled - 1, holders: ledger.holders(of: ValueID(0)))]
        }
        for index in max(settled, ledger.valueCount - limit)..<ledger.valueCount
        where ledger.isAccepted(ValueID(index)) {
            ranges.add(spread(of: ValueID(index)))
        }
        return ranges
    }
}

extension SimulatedCluster {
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
}
