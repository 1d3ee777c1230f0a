import Text

/// The observer of Plumtree, whose result is the number of redundant copies that its trees leave.
struct PlumtreeMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let liveCount = cluster.liveCount
        let values = cluster.latestValues { $0.holderCount >= liveCount }
        let counts = values.compactMap { spread in
            cluster.copyCount(spread.value).map { max(0, $0 - (spread.holderCount - 1)) }
        }
        guard let latest = values.first, !counts.isEmpty else {
            let note = "No value has reached all nodes yet."
            return ProtocolState(headline: .init("redundant copies", notes: [note]))
        }
        let total = counts.reduce(0, +)
        let note =
            total == 0
            ? "The tree brings each node one copy." : "Each origin's first value prunes its tree."
        guard counts.count == 1 else {
            let mean = (Double(total) / Double(counts.count)).fixed(total == 0 ? 0 : 1)
            var headline = ProtocolState.Headline("redundant copies per value", mean, notes: [note])
            headline.captions = ["\(mean) redundant copies per value"]
            return ProtocolState(headline: headline)
        }
        var headline = ProtocolState.Headline(
            "redundant copies of value \(latest.value)", total.grouped, notes: [note])
        let copies = total.grouped("redundant copy", plural: "redundant copies")
        headline.value = latest.value
        headline.captions = [
            "Value \(latest.value) reached all nodes, with \(copies).",
            "Value \(latest.value): \(copies).", copies,
        ]
        return ProtocolState(headline: headline)
    }
}
