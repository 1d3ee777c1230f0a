/// A checker of the history of one run.
///
/// This is the entry to the module `Checkers`, which has our counterparts of Elle and Knossos, the
/// checkers of the test tool Jepsen. `HistoryOperation`s go in, and `Findings` come out. The module
/// does not depend on the simulator. Read `HistoryOperation.swift` next. The other parts are:
///
/// - `RegisterChecker`: the linearizability of registers, as in Knossos.
/// - `TransactionChecker`: the anomalies of transactions, as in Elle.
/// - `DependencyGraph`: the graph of transactions, in which `CycleSearch` finds cycles.
/// - `KafkaChecker`: lost, duplicated and reordered messages in logs.
/// - `HistoryReader`: the operations in a file such as `history.edn`.
package protocol HistoryChecker: Sendable {
    /// Adds an operation that has ended, or one that still awaits its reply when the run ends.
    /// Returns a node's mistake if the reply alone shows one, so that it can be reported at once.
    ///
    /// Operations may come in any order.
    @discardableResult
    mutating func add(_ operation: HistoryOperation) -> ReplyMistake?

    /// Lets the checker free what it keeps only while operations overlap. Every operation that
    /// began before the position `index` in the history must have been added.
    mutating func settle(before index: Int)

    /// Returns the findings on all operations so far.
    func findings() -> Findings

    /// Returns all operations on a key in chronological order; nil if no operation uses the key, or
    /// if the workload has no keys. The text `7` finds the number 7 or the string "7".
    func keyHistory(ofKey key: String) -> [Evidence]?

    /// Returns the findings under each of several consistency models, such as serializability, from
    /// a single analysis; nil for workloads without transactions.
    func findings(underEach models: [ConsistencyModel]) -> [Findings]?

    /// Advice to pass `--initial-value` if a key seems to have had a value before any write;
    /// otherwise nil.
    var initialValueAdvice: String? { get }
}

extension HistoryChecker {
    package mutating func settle(before index: Int) {}
    package func keyHistory(ofKey key: String) -> [Evidence]? { nil }
    package func findings(underEach models: [ConsistencyModel]) -> [Findings]? { nil }
    package var initialValueAdvice: String? { nil }
}

/// A mistake of a node, such as `was sent 1 and answered 2`, and how to fix it.
package struct ReplyMistake: Hashable, Sendable {
    /// The mistake, as the rest of a sentence that starts with the node's name.
    package let finding: String
    /// A sentence or two that say what would be right.
    package let advice: String
    /// True if the reply is wrong; false if it is only odd, like a set that lists a value twice.
    package let isHarmful: Bool

    package init(_ finding: String, advice: String, isHarmful: Bool = true) {
        self.finding = finding
        self.advice = advice
        self.isHarmful = isHarmful
    }
}
