/// Maelstrom's results of the broadcast workload, with its names.
///
/// A value is *known* once its broadcast, or a read that shows it, has completed. Its *stable
/// latency* runs from then until the last read without the value was invoked.
public struct SetFullResults: Hashable, Sendable {
    /// The verdict on the workload.
    public enum Validity: Hashable, Sendable {
        /// No value was lost, and at least one value was stable.
        case valid
        /// A value was lost.
        case invalid
        /// No value was stable or lost, so there is nothing to judge.
        case unknown
    }

    /// The number of broadcasts invoked.
    public var attemptCount: Int
    /// The values that were known, but missing from the latest read that could have shown them;
    /// ascending.
    public var lost: [ValueID] = []
    /// The number of values that no read showed or proved lost.
    public var neverReadCount = 0
    /// The stable latency of each stable value in whole milliseconds, ascending.
    public var stableLatencies: [Int] = []

    init(attemptCount: Int) {
        self.attemptCount = attemptCount
    }

    /// The number of stable values: values that every read from some point on showed.
    public var stableCount: Int { stableLatencies.count }

    /// The number of values that were lost.
    public var lostCount: Int { lost.count }

    /// The number of stable values that a read lacked although they were known: those with a stable
    /// latency of at least 1 ms.
    public var staleCount: Int { stableLatencies.lazy.filter { $0 > 0 }.count }

    /// Maelstrom's verdict.
    public var validity: Validity {
        if !lost.isEmpty { return .invalid }
        return stableCount == 0 ? .unknown : .valid
    }
}
