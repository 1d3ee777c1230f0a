import Engine

/// The value sets in the tiles of one picture. All have the same form: ranges, such as `0-4,7`, if
/// those of every node fit, and otherwise the number of values.
struct TileValues {
    /// Entry i is the set of node i.
    let texts: [String]
    /// True if the texts are numbers of values.
    let areCounts: Bool

    /// The highest rate of requests, per second, at which values seldom overtake each other.
    private static let maxOrderlyRate = 5.0

    /// Creates texts of at most `columns`. Without `heldRanges`, only the snapshot's values are
    /// known.
    init(_ snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int) {
        let workload = snapshot.scenario.workload
        let isUnderLoad = !workload.isPaced && workload.rate > Self.maxOrderlyRate
        // Gaps that come and go would change the form from frame to frame.
        let expectsGaps = isUnderLoad || (workload.rate > 0 && snapshot.sendsBatches)
        let digitCount = "\(snapshot.valueCount)".utf8.count
        // As in `0-12,15-19`.
        let hasRoomForGap = digitCount == 1 || columns >= 3 * digitCount + 4
        let ranges =
            expectsGaps && !hasRoomForGap
            ? nil : Self.ranges(in: snapshot, heldRanges: heldRanges, columns: columns)

        areCounts = ranges == nil
        // Where single values can be followed, a bare 11 would read as value 11.
        let unit = isUnderLoad || digitCount >= columns ? "" : "x"
        texts = ranges ?? Self.counts(in: snapshot, columns: columns).map { $0 + unit }
    }

    /// Returns the ranges of each node; nil if some are unknown, or do not fit.
    private static func ranges(in snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, columns: Int)
        -> [String]?
    {
        let known = heldRanges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        guard known.reduce(0, { $0 + $1.values.count }) >= snapshot.valueStates.acceptedCount else {
            return nil
        }

        var texts: [String] = []
        for index in snapshot.nodeStates.indices {
            var held: [ClosedRange<Int>] = []
            for range in known where range.holders.contains(NodeID(index)) {
                if let last = held.last, last.upperBound + 1 == range.values.lowerBound {
                    held[held.count - 1] = last.lowerBound...range.values.upperBound
                } else {
                    held.append(range.values)
                }
            }

            let text = held.map {
                $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)"
            }
            .joined(separator: ",")
            guard text.utf8.count <= columns else { return nil }
            texts.append(text)
        }
        return texts
    }

    private static func counts(in snapshot: ClusterSnapshot, columns: Int) -> [String] {
        let states = snapshot.valueStates
        return snapshot.nodeStates.indices.map { index in
            let count =
                states.acceptedCount
                - states.incomplete.count { !$0.holders.contains(NodeID(index)) }
            return ["\(count)", "\(count / 1_000)k"].first { $0.utf8.count <= columns } ?? "…"
        }
    }
}

extension ClusterPane {
    /// Returns the sets in the tiles of `layout`; nil if they show none.
    func tileValues(in layout: ClusterLayout) -> TileValues? {
        guard layout.hasRoomForValueSets, snapshot.answers == nil else { return nil }
        return TileValues(
            snapshot, heldRanges: heldRanges,
            columns: layout.size.columns - (layout.hasTileMargins ? 2 : 0))
    }
}
