import Text

/// The observer of rumour mongering (`RumorNode`), which describes each rumour for the dashboard.
///
/// A node is susceptible until it hears a rumour, infective while it spreads the rumour, and
/// removed once it has stopped. The residue is the share of the nodes that a finished rumour has
/// missed.
struct RumorMonitor: ProtocolMonitor {
    private static let infectiveMark = NodeMark("!", shade: 1, "infective")
    private static let removedMark = NodeMark("✓", shade: -3, "removed")

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let spreaders = spreadersByRumor(in: cluster)
        let liveCount = cluster.liveCount
        let markings = cluster.recentValues.map { spread in
            marking(
                of: spread, spreaders: spreaders[spread.value], liveCount: liveCount, in: cluster)
        }

        // A rumour is finished once it has reached all live nodes, or has died out. The headline
        // is about the latest such rumour, or about several if rumours overlap in time.
        let finished = cluster.latestValueOrSampleUnderLoad { spread in
            if spread.holderCount >= liveCount { return true }
            let hasSpreaders = spreaders[spread.value] != nil
            return !hasSpreaders && !cluster.isOnItsWay(spread.value)
        }
        return ProtocolState(
            headline: headline(about: finished, liveCount: liveCount, in: cluster),
            markings: markings)
    }

    /// Returns the live nodes that still spread each rumour. A rumour without any has no entry.
    private func spreadersByRumor(in cluster: MonitoredCluster) -> [ValueID: NodeSet] {
        var spreaders: [ValueID: NodeSet] = [:]
        for (node, state) in zip(cluster.nodes, cluster.nodeStates) where state != .down {
            // A node's `unsent` lists the rumours that it spreads.
            for value in node.unsent { spreaders[value, default: NodeSet()].insert(node.id) }
        }
        return spreaders
    }

    private func marking(
        of spread: ValueSpread, spreaders: NodeSet?, liveCount: Int, in cluster: MonitoredCluster
    ) -> Marking {
        let infective = spreaders?.intersection(spread.holders) ?? NodeSet()
        let notInfective = infective.complement(nodeCount: cluster.nodes.count)
        let removed = spread.holders.intersection(notInfective)
        return Marking(
            value: spread.value,
            groups: [
                Marking.Group(mark: Self.infectiveMark, nodes: infective),
                Marking.Group(mark: Self.removedMark, nodes: removed),
            ], unmarkedMeaning: "susceptible",
            caption: caption(
                about: spread, infectiveCount: infective.count, liveCount: liveCount, in: cluster))
    }

    /// Returns the residue of the `finished` rumours: of one rumour, or the mean of several.
    private func headline(
        about finished: [ValueSpread], liveCount: Int, in cluster: MonitoredCluster
    ) -> ProtocolState.Headline {
        guard let latest = finished.first, liveCount > 0 else {
            let note = "The share of the nodes that a rumour has missed when it dies out."
            return ProtocolState.Headline("residue", notes: [note])
        }

        let missing = finished.reduce(0) { $0 + max(0, liveCount - $1.holderCount) }
        let residue = ProtocolState.Headline.percent(
            Double(missing) / Double(liveCount * finished.count))
        // If the protocol also repairs losses, a node that was missed may get the rumour later.
        let verb = cluster.broadcastProtocol.hasFullLossRepair ? "still lack" : "never heard"

        if finished.count > 1 {
            var headline = ProtocolState.Headline(
                "residue of the last \(finished.count) rumours", residue, "%",
                notes: ["of the \(cluster.nodeNoun)s \(verb) a rumour"])
            headline.captions = [
                "residue: \(residue) % of the \(cluster.nodeNoun)s \(verb) a rumour",
                "mean residue \(residue) %",
            ]
            return headline
        }

        let missed = "\(missing.grouped) of \(liveCount.grouped)"
        let note = missing == 0 ? "all \(cluster.nodeNoun)s heard it" : "\(missed) \(verb) it"
        let ending = missing == 0 ? "" : " has died out"
        var headline = ProtocolState.Headline(
            "residue of rumour \(latest.value)", residue, "%", notes: [note])
        headline.value = latest.value
        headline.captions = [
            "rumour \(latest.value)\(ending): residue \(residue) %, \(note)",
            "residue \(residue) %: \(note)", "residue \(residue) %",
        ]
        return headline
    }

    private func caption(
        about spread: ValueSpread, infectiveCount: Int, liveCount: Int,
        in cluster: MonitoredCluster
    ) -> Marking.Caption {
        guard liveCount > 0 else { return .noNode }
        let rumor = "rumour \(spread.value)"
        let missing = liveCount - spread.holderCount

        let isSpreading = infectiveCount > 0 || cluster.isOnItsWay(spread.value)
        if isSpreading {
            let counts =
                "\(infectiveCount) infective, \(spread.holderCount - infectiveCount) removed"
            let all = "\(counts), \(missing) susceptible"
            return Marking.Caption(versions: ["\(rumor): \(all)", all, counts])
        }

        guard missing > 0 else {
            return Marking.Caption(
                versions: [
                    "\(rumor) reached all \(cluster.nodeNoun)s, and has died out",
                    "died out, all know",
                ],
                tone: .success)
        }

        let counts = "\(spread.holderCount.grouped) removed, \(missing.grouped) susceptible"
        return Marking.Caption(
            versions: ["\(rumor) has died out: \(counts)", "died out: \(counts)", "died out"],
            tone: .warning)
    }

    /// Returns a report with the mean number of pushes per live node and value. The replies to
    /// the pushes, called feedback, are not counted.
    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        let nodeValuePairs = cluster.broadcastCount * cluster.liveCount
        guard nodeValuePairs > 0 else { return ProtocolReport() }

        let pushes = Double(cluster.disseminationCount) / Double(nodeValuePairs)
        let text = "\(pushes.fixed(2)) per \(cluster.nodeNoun) and value, without feedback"
        return ProtocolReport(lines: [ProtocolField("pushes", .text(text))])
    }
}
