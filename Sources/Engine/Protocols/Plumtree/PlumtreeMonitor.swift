import Text

/// The observer of Plumtree, whose headline on the dashboard is the number of redundant copies.
///
/// In Plumtree, the first value from an origin floods the cluster, and the nodes prune the links
/// that bring duplicates, which leaves a tree for that origin's later values.
///
/// A perfect tree brings one copy of a value to each node but its origin. Any further copy is
/// redundant. The headline is about the latest value that has reached all live nodes or, if values
/// overlap in time, about the mean of several.
struct PlumtreeMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        ProtocolState(headline: headline(about: cluster))
    }

    private func headline(about cluster: MonitoredCluster) -> ProtocolState.Headline {
        let liveCount = cluster.liveCount
        // One value or several, newest first.
        let finished = cluster.latestValueOrSampleUnderLoad { $0.holderCount >= liveCount }
        let redundantCounts = finished.compactMap { spread -> Int? in
            // The count of an old value may no longer be kept.
            guard let copyCount = cluster.copyCount(spread.value) else { return nil }
            let usefulCount = spread.holderCount - 1
            return max(0, copyCount - usefulCount)
        }
        guard let latest = finished.first, !redundantCounts.isEmpty else {
            let note = "No value has reached all nodes yet."
            return ProtocolState.Headline("redundant copies", notes: [note])
        }

        let total = redundantCounts.reduce(0, +)
        let note =
            total == 0
            ? "The tree brings each node one copy." : "Each origin's first value prunes its tree."

        let isAboutSeveralValues = redundantCounts.count > 1
        if isAboutSeveralValues {
            let decimalPlaces = total == 0 ? 0 : 1
            let mean = (Double(total) / Double(redundantCounts.count)).fixed(decimalPlaces)
            var headline = ProtocolState.Headline("redundant copies per value", mean, notes: [note])
            headline.captions = ["\(mean) redundant copies per value"]
            return headline
        }

        var headline = ProtocolState.Headline(
            "redundant copies of value \(latest.value)", total.grouped, notes: [note])
        let copies = total.grouped("redundant copy", plural: "redundant copies")
        headline.value = latest.value
        // The dashboard shows the first of these versions that fits.
        headline.captions = [
            "Value \(latest.value) reached all nodes, with \(copies).",
            "Value \(latest.value): \(copies).", copies,
        ]
        return headline
    }
}
