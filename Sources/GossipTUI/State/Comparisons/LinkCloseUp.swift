import Drawing
import Engine

/// The newest values that have passed one link, and the batches in which they have travelled. The
/// `ChangeSummaryPane` draws them, to show what a batch is.
struct LinkCloseUp: Hashable {
    static let valueCount = 10

    let source: NodeID
    let destination: NodeID
    /// The number of values in each message, oldest first.
    let sizes: [Int]

    /// Looks at the first link of the first node. Nil if no batch has passed it yet.
    init?(of run: WatchedRun, at snapshot: ClusterSnapshot) {
        let source = NodeID(0)
        guard snapshot.sendsBatches,
            let destination = snapshot.neighbors.first?.first(where: { $0 != source })
        else { return nil }

        self.source = source
        self.destination = destination
        sizes = run.newestMessageSizes(from: source, to: destination, valueCount: Self.valueCount)
            .reversed()
        if sizes.isEmpty { return nil }
    }
}
