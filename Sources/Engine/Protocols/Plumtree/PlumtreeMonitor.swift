import Text

/// The observer of Plumtree, whose headline on the dashboard is the number of redundant copies.
///
/// A perfect tree brings one copy of a value to each node but its origin. Any further copy is
/// redundant. The headline is about the latest value that has reached all live nodes. Under load,
/// it gives the mean of several.
struct PlumtreeMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        ProtocolState(headline: headline(about: cluster))
    }

    private func headline(about cluster: MonitoredCluster) -> ProtocolState.Headline {
        let liveCount = cluster.liveCount
        let sample = cluster.latestValueOrSampleUnderLoad { $0.holderCount >= liveCount }
        let counts = sample.compactMap { redundantCopyCount(of: $0, in: cluster) }
        guard let newest = sample.first, !counts.isEmpty else {
            let note = "No value has reached all nodes yet."
            return ProtocolState.Headline("redundant copies", notes: [note])
        }

        let total = counts.reduce(0, +)
        if counts.count > 1 { return meanHeadline(total: total, valueCount: counts.count) }

        // Old values lose their counts first, so a lone count is that of the newest value.
        return singleValueHeadline(for: newest.value, total: total)
    }

    /// Returns the number of redundant copies of a value; nil if the value is so old that the
    /// cluster no longer keeps its count.
    private func redundantCopyCount(of spread: ValueSpread, in cluster: MonitoredCluster) -> Int? {
        guard let copyCount = cluster.copyCount(spread.value) else { return nil }
        let usefulCount = spread.holderCount - 1
        return max(0, copyCount - usefulCount)
    }

    private func meanHeadline(total: Int, valueCount: Int) -> ProtocolState.Headline {
        let decimalPlaces = total == 0 ? 0 : 1
        let mean = (Double(total) / Double(valueCount)).fixed(decimalPlaces)
        var headline = ProtocolState.Headline(
            "redundant copies per value", mean, notes: [note(forTotal: total)])
        headline.captions = ["\(mean) redundant copies per value"]
        return headline
    }

    private func singleValueHeadline(for value: ValueID, total: Int) -> ProtocolState.Headline {
        var headline = ProtocolState.Headline(
            "redundant copies of value \(value)", total.grouped, notes: [note(forTotal: total)])
        let copies = total.groupedWithNoun("redundant copy", plural: "redundant copies")
        headline.value = value
        headline.captions = [
            "Value \(value) reached all nodes, with \(copies).",
            "Value \(value): \(copies).", copies,
        ]
        return headline
    }

    private func note(forTotal total: Int) -> String {
        total == 0
            ? "The tree brings each node one copy." : "Each origin's first value prunes its tree."
    }
}
