/// One read or write of a register or a list, as far as the node's reply shows it. A client's
/// operation consists of one or more such steps.
package struct KeyStep: Hashable, Sendable {
    /// The key of the register or list.
    package let key: Int
    /// The step in a few characters: `r3` (read 3), `w4` (wrote 4), `1→2` (changed 1 to 2).
    package let text: String
    /// True if the step is a write.
    package let isWrite: Bool

    /// Creates a step.
    package init(key: Int, text: String, isWrite: Bool) {
        self.key = key
        self.text = text
        self.isWrite = isWrite
    }
}

/// The newest successful operations of clients on registers or lists.
///
/// In some of Maelstrom's workloads, such as `lin-kv`, nodes keep a register or a list under each
/// key. While the dashboard watches real nodes under such a workload, it lists these operations.
package struct NewestOperations: Hashable, Sendable {
    /// An operation and the node that carried it out.
    package struct Operation: Hashable, Sendable {
        /// The node that executed the operation.
        package let node: NodeID
        /// The steps of the operation, in order.
        package let steps: [KeyStep]
    }

    /// The number of operations that `latest` is sure to keep. When it exceeds twice this length,
    /// it loses this many of its oldest operations at once.
    private static let minKeptCount = 64

    /// The number of operations so far.
    package private(set) var count = 0
    /// The newest operations, oldest first.
    package private(set) var latest: [Operation] = []
    /// A copy of `latest` for the screen, where `latest` itself would change too fast to read. It
    /// is refreshed just before the first operation of each second, and whenever it is still empty.
    package private(set) var atLatestSecond: [Operation] = []
    /// The whole second of the run in which `atLatestSecond` was last refreshed.
    private var secondOfCopy = 0

    mutating func record(_ steps: [KeyStep], by node: NodeID, at now: Instant) {
        let second = Int(now.sinceStart.inSeconds)
        if second > secondOfCopy || atLatestSecond.isEmpty {
            atLatestSecond = latest
            secondOfCopy = second
        }

        count += 1
        latest.append(Operation(node: node, steps: steps))
        if latest.count > 2 * Self.minKeptCount { latest.removeFirst(Self.minKeptCount) }
    }
}
