/// A micro-operation on a register or a list: one read or write of a client's operation, as far as
/// the reply shows it.
public struct KeyStep: Hashable, Sendable {
    /// The key of the register or list.
    public let key: Int
    /// The step in a few characters: `r3`, `w4`, `1→2`.
    public let text: String
    /// True if the step is a write.
    public let isWrite: Bool

    /// Creates a step.
    public init(key: Int, text: String, isWrite: Bool) {
        self.key = key
        self.text = text
        self.isWrite = isWrite
    }
}

/// The newest successful operations of clients on registers or lists.
///
/// Some of Maelstrom's workloads, such as `lin-kv`, have nodes keep a register or a list under each
/// key. While the dashboard watches programs under such a workload, it lists these operations.
public struct NewestOperations: Hashable, Sendable {
    /// An operation and the node that carried it out.
    public struct Operation: Hashable, Sendable {
        /// The node that executed the operation.
        public let node: NodeID
        /// The steps of the operation, in order.
        public let steps: [KeyStep]
    }

    /// The number of old operations that are removed at once, when `latest` exceeds twice as many.
    private static let trimmedCount = 64

    /// The number of operations so far.
    public private(set) var count = 0
    /// The newest operations, oldest first.
    public private(set) var latest: [Operation] = []
    /// A copy of `latest` that is refreshed once per second, so that it stays readable on screen.
    public private(set) var atLatestSecond: [Operation] = []
    /// The whole second of the run in which `atLatestSecond` was last refreshed.
    private var secondOfCopy = 0

    /// Records an operation that `node` has completed.
    mutating func record(_ steps: [KeyStep], by node: NodeID, at now: Instant) {
        let second = Int(now.sinceStart.inSeconds)
        if second > secondOfCopy || atLatestSecond.isEmpty {
            atLatestSecond = latest
            secondOfCopy = second
        }

        count += 1
        latest.append(Operation(node: node, steps: steps))
        if latest.count > 2 * Self.trimmedCount { latest.removeFirst(Self.trimmedCount) }
    }
}
