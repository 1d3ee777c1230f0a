/// The sequence numbers of the hub's batches that a node has missed.
struct BatchGaps: Hashable, Sendable {
    /// The largest gap that is tracked batch by batch.
    private static let largestGap = 4_096

    private var next = 0
    private var missed: [Int] = []
    /// True if the node may have missed values beyond the listed batches.
    var isUncertain = false

    init(isUncertain: Bool = false) { self.isUncertain = isUncertain }

    /// True if the node has missed nothing.
    var areClosed: Bool { !isUncertain && missed.isEmpty }

    /// Records the arrival of a batch.
    mutating func note(_ number: Int) {
        if number >= next {
            if number - next <= Self.largestGap {
                missed += next..<number
            } else {
                isUncertain = true
            }
            next = number + 1
        } else if let index = missed.firstIndex(of: number) {
            missed.remove(at: index)
        } else if number + 1 < next {
            // The hub has restarted.
            (isUncertain, next, missed) = (true, number + 1, [])
        }
    }

    /// Records a version vector comparison with the hub, after which nothing is missing.
    mutating func close() { (missed, isUncertain) = ([], false) }
}
