extension SetFullChecker {
    /// The *unread* values of each node: those that it has learned since it last answered a read.
    /// The checker stores no replies, and needs this log to infer what that read showed: the
    /// values that the node holds now, without its unread values.
    ///
    /// The history serves as the clock that tells whether a read or a learning came first.
    struct UnreadLog: Sendable {
        private struct Learning: Sendable {
            let node: NodeID
            let value: ValueID
            /// The length of the history at that moment. If it is 5, the events 0 to 4 came before
            /// the learning.
            let historyCount: Int32
        }

        /// Entry i is the history index of the latest reply to a read at node i, or `noRead`.
        private var readCompletions: [Int32]
        /// A compact substitute for nil in `readCompletions`.
        private static var noRead: Int32 { .max }

        /// The learnings at all nodes; one array has better cache locality than one per node. A
        /// read or a crash makes the node's entries obsolete, but they are removed only later.
        private var learnings: [Learning] = []
        /// The size of `learnings` at which obsolete entries are removed.
        private var learningLimit = UnreadLog.smallestLearningLimit
        private static var smallestLearningLimit: Int { 4_096 }

        init(nodeCount: Int) { readCompletions = Array(repeating: Self.noRead, count: nodeCount) }

        var estimatedBytes: Int { learnings.capacity * MemoryLayout<Learning>.stride }

        /// Entry i holds the unread values of node i.
        var valuesByNode: [ValueSet] {
            var values = Array(repeating: ValueSet(), count: readCompletions.count)
            for learning in learnings where isUnread(learning) {
                _ = values[learning.node.index].insert(learning.value)
            }
            return values
        }

        /// Returns the history index of the latest reply to a read at `node`; nil if the node has
        /// answered no read since it last started.
        @inline(__always)
        func latestReadCompletion(at node: NodeID) -> Int32? {
            let index = readCompletions[node.index]
            return index == Self.noRead ? nil : index
        }

        @inline(__always)
        mutating func recordRead(at node: NodeID, completion: Int32) {
            readCompletions[node.index] = completion
        }

        /// Forgets the latest read of `node`, and with it the node's unread values.
        mutating func recordCrash(of node: NodeID) { readCompletions[node.index] = Self.noRead }

        /// Records that `node` has learned `value` after the first `historyCount` events.
        @inline(__always)
        mutating func recordLearning(of value: ValueID, at node: NodeID, historyCount: Int32) {
            if learnings.count == learningLimit { removeObsoleteLearnings() }
            learnings.append(Learning(node: node, value: value, historyCount: historyCount))
        }

        /// Returns true if the node's latest read came before the learning.
        @inline(__always)
        private func isUnread(_ learning: Learning) -> Bool {
            guard let completion = latestReadCompletion(at: learning.node) else { return false }
            return completion < learning.historyCount
        }

        private mutating func removeObsoleteLearnings() {
            var keptCount = 0
            for learning in learnings where isUnread(learning) {
                learnings[keptCount] = learning
                keptCount += 1
            }
            learnings.removeLast(learnings.count - keptCount)

            // Let the list double before the next pass, so that all passes take linear time.
            learningLimit = max(Self.smallestLearningLimit, 2 * keptCount)
        }
    }
}
