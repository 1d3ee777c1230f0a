/// The batches of the hub that a `HubNode` has missed.
///
/// The hub numbers its batches from 0, so a node that receives 0, 1 and 4 has missed 2 and 3.
struct BatchGaps: Hashable, Sendable {
    /// The largest gap that is listed batch by batch. A larger gap only sets `mayHaveUnknownGaps`.
    static let largestGap = 4_096

    /// The number of the batch that should arrive next.
    private var expected = 0
    /// The numbers below `expected` whose batches have not arrived.
    private var missed: [Int] = []
    /// True if the node may have missed values that `missed` does not account for, for example
    /// after a change of hub.
    var mayHaveUnknownGaps = false

    init(mayHaveUnknownGaps: Bool = false) { self.mayHaveUnknownGaps = mayHaveUnknownGaps }

    var areClosed: Bool { !mayHaveUnknownGaps && missed.isEmpty }

    /// Records the arrival of a batch, and returns the numbers that it has skipped. A duplicate of
    /// the latest batch changes nothing.
    @discardableResult
    mutating func recordArrival(ofBatch number: Int) -> Range<Int> {
        let skipped = min(expected, number)..<number
        let latest = expected - 1
        if number >= expected {
            if skipped.count <= Self.largestGap {
                missed += skipped
            } else {
                mayHaveUnknownGaps = true
            }
            expected = number + 1
        } else if let index = missed.firstIndex(of: number) {
            // The batch was only late.
            missed.remove(at: index)
        } else if number < latest {
            // The number is older than the latest, and was not missing. This is taken to mean that
            // the hub has restarted, and numbers its batches from 0 again.
            mayHaveUnknownGaps = true
            expected = number + 1
            missed = []
        }
        return skipped
    }

    /// Records a version vector comparison. `PendingConfirmations` keeps the gaps that it may have
    /// left open.
    mutating func close() {
        missed = []
        mayHaveUnknownGaps = false
    }
}
