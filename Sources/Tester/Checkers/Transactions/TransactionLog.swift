import JSON

/// The transactions of a history, in flat arrays that the analyses can scan quickly.
///
/// The transaction `[["r", 1, 3], ["w", 1, 4]]` has two *steps*: it reads 3 from key 1, and then
/// writes 4 to it. A *version* is one value of one key: a value of a register, or an element of a
/// list. Transactions, keys and versions are referred to by `Int32` numbers, which are their
/// indices in `transactions`, `keys` and `versions`.
///
/// The extensions `+Text` and `+Cycles` put the transactions into words for a report.
struct TransactionLog: Sendable {
    /// A transaction with a version that it wrote.
    typealias Write = (transaction: Int32, version: Int32)

    /// A read or a write of one key. An append to a list is a write.
    struct Step: Sendable {
        let isRead: Bool
        let key: Int32
        /// The version that was written, or read from a register; `nilVersion` for other reads.
        let version: Int32
        /// The range in `elements` of the list that was read; nil if the step returned no list.
        let listRange: Range<Int>?

        /// False for a read of a list, and for a read of a register's initial value.
        var hasVersion: Bool { version != TransactionLog.nilVersion }
    }

    struct Transaction: Sendable {
        let process: Int
        let begin: HistoryOperation.Moment
        /// Nil if the history ends before the transaction does.
        let end: HistoryOperation.Moment?
        let outcome: HistoryOperation.Outcome
        /// The range of its steps in the log's `steps`.
        let steps: Range<Int>

        var mayHaveCommitted: Bool { outcome != .failed }
    }

    struct Version: Sendable {
        let key: Int32
        /// The number of the value in `values`.
        let value: Int32
    }

    /// The replies whose steps differ from those of their requests.
    struct ChangedReplies: Sendable {
        var count = 1
        /// The first reply with its request: `[["w",1,1]] for [["w",1,2]]`.
        let example: String
    }

    /// The version of a register before its first write, whose value is `initialValue`.
    static var nilVersion: Int32 { -1 }

    private(set) var transactions: [Transaction] = []
    private(set) var steps: [Step] = []
    /// The versions in the lists that were read, one list after another.
    private(set) var elements: [Int32] = []
    private(set) var versions: [Version] = []
    private(set) var keys = Interner()
    private var values = Interner()
    /// The number of each version, by its key and its value packed into one number.
    private var versionNumbers: [UInt64: Int32] = [:]

    /// Nil if every reply has the steps of its request.
    private(set) var changedReplies: ChangedReplies?
    private var hasTextKeys = false
    private var hasOtherKeys = false
    /// The reason why the checker gives up; nil if there is none.
    private(set) var obstacle: String?

    /// The value of each register before the first write; null unless the user specified another.
    private let initialValue: JSONValue
    private let readsLists: Bool

    init(initialValue: JSONValue, readsLists: Bool) {
        self.initialValue = initialValue
        self.readsLists = readsLists
    }

    // MARK: Adding transactions

    mutating func add(_ operation: HistoryOperation) {
        let reportedSteps = Self.reportedSteps(of: operation)
        if operation.outcome == .ok, !Self.reply(reportedSteps, matches: operation.request) {
            noteChangedReply(operation)
        }

        let firstStep = steps.count
        for step in reportedSteps { addStep(step, of: operation) }
        transactions.append(
            Transaction(
                process: operation.process, begin: operation.begin, end: operation.end,
                outcome: operation.outcome, steps: firstStep..<steps.count))
    }

    /// Returns the steps of the reply. Returns those of the request instead if the result is not a
    /// list, or is an empty list from an operation that did not succeed.
    private static func reportedSteps(of operation: HistoryOperation) -> [JSONValue] {
        if case .array(let steps) = operation.result, operation.outcome == .ok || !steps.isEmpty {
            return steps
        }
        return operation.request.arrayOrEmpty
    }

    /// Returns true if a reply has the steps of its request, apart from the values of reads:
    /// `[["r", 1, 3]]` matches `[["r", 1, null]]`.
    private static func reply(_ reply: [JSONValue], matches request: JSONValue) -> Bool {
        guard case .array(let request) = request, request.count == reply.count else { return false }

        return zip(reply, request).allSatisfy { replied, requested in
            guard case .array(let replied) = replied, case .array(let requested) = requested,
                replied.count == 3, requested.count == 3
            else { return false }

            // The parts of a step are its function, its key and its value.
            guard replied[0] == requested[0], replied[1] == requested[1] else { return false }
            if case .string(let function) = replied[0], isRead(function) { return true }
            return replied[2] == requested[2]
        }
    }

    /// Returns true if a step's function is a read. Histories for Jepsen's checker Knossos spell it
    /// `read`.
    private static func isRead(_ function: String) -> Bool { function == "r" || function == "read" }

    private mutating func noteChangedReply(_ operation: HistoryOperation) {
        if changedReplies == nil {
            changedReplies = ChangedReplies(example: "\(operation.result) for \(operation.request)")
        } else {
            changedReplies?.count += 1
        }

        // Only the reply's steps are added to the log. Note the request's keys too, so that a reply
        // that turns the key 1 into "1" makes `hasMixedKeyTypes` true.
        for step in operation.request.arrayOrEmpty where step.arrayOrEmpty.count > 1 {
            noteType(ofKey: step.arrayOrEmpty[1])
        }
    }

    private mutating func noteType(ofKey key: JSONValue) {
        if case .string = key { hasTextKeys = true } else { hasOtherKeys = true }
    }

    private mutating func giveUp(because reason: @autoclosure () -> String) {
        if obstacle == nil { obstacle = reason() }
    }

    // MARK: Adding steps

    /// Adds a step such as `["r", 1, 3]`. Every function other than a read counts as a write.
    private mutating func addStep(_ step: JSONValue, of operation: HistoryOperation) {
        guard case .array(let parts) = step, parts.count >= 3, case .string(let function) = parts[0]
        else {
            giveUp(because: "a transaction has the step \(step), not [f, key, value]")
            return
        }

        let keyJSON = parts[1]
        let value = parts[2]
        let key = keys.intern(of: keyJSON)
        noteType(ofKey: keyJSON)

        if !Self.isRead(function) {
            addWrite(of: value, to: key, outcome: operation.outcome, keyJSON: keyJSON)
        } else if readsLists {
            addListRead(of: value, from: key, keyJSON: keyJSON)
        } else {
            addRegisterRead(of: value, from: key)
        }
    }

    /// Adds `["w", 1, 4]` or `["append", 1, 4]`.
    ///
    /// A read of null or of `initialValue` means "not written yet", so a write of either makes
    /// reads ambiguous. The checker gives up on a write of null that succeeded, and on a write of
    /// another initial value that may have committed.
    private mutating func addWrite(
        of value: JSONValue, to key: Int32, outcome: HistoryOperation.Outcome, keyJSON: JSONValue
    ) {
        if value == .null {
            if outcome == .ok {
                giveUp(because: "a reply says that null was written to key \(keyJSON)")
            }
        } else if value == initialValue, outcome != .failed {
            giveUp(
                because: "\(value) was written to key \(keyJSON), and is also its initial value, "
                    + "so reads of it are ambiguous")
        }

        let version = internVersion(of: key, value)
        steps.append(Step(isRead: false, key: key, version: version, listRange: nil))
    }

    /// Adds `["r", 1, 3]` or `["r", 1, null]`.
    private mutating func addRegisterRead(of value: JSONValue, from key: Int32) {
        let isInitial = value == .null || value == initialValue
        let version = isInitial ? Self.nilVersion : internVersion(of: key, value)
        steps.append(Step(isRead: true, key: key, version: version, listRange: nil))
    }

    /// Adds `["r", 1, [3, 4]]` or `["r", 1, null]`.
    private mutating func addListRead(of value: JSONValue, from key: Int32, keyJSON: JSONValue) {
        var range: Range<Int>?
        if case .array(let list) = value {
            let start = elements.count
            for element in list { elements.append(internVersion(of: key, element)) }
            range = start..<elements.count
        } else if value != .null {
            giveUp(because: "a read of key \(keyJSON) returned \(value), not a list")
        }
        steps.append(Step(isRead: true, key: key, version: Self.nilVersion, listRange: range))
    }

    private mutating func internVersion(of key: Int32, _ value: JSONValue) -> Int32 {
        let valueNumber = values.intern(of: value)
        let keyAndValue = (UInt64(UInt32(key)) << 32) | UInt64(UInt32(valueNumber))
        if let known = versionNumbers[keyAndValue] { return known }

        let version = Int32(versions.count)
        versionNumbers[keyAndValue] = version
        versions.append(Version(key: key, value: valueNumber))
        return version
    }

    // MARK: Keys and versions

    var keyCount: Int { keys.values.count }

    /// True if some keys are numbers and some are strings, which Maelstrom's checker of registers
    /// does not accept.
    var hasMixedKeyTypes: Bool { hasTextKeys && hasOtherKeys }

    func name(ofKey key: Int32) -> String { keys.values[Int(key)].description }

    func key(of version: Int32) -> Int32 { versions[Int(version)].key }

    /// The versions of each key. O(versions).
    var versionsOfKeys: GroupedLists<Int32> {
        GroupedLists(Array(0..<Int32(versions.count)), count: keyCount, by: key(of:))
    }

    /// Returns the value of a version as text; the initial value for `nilVersion`.
    func valueText(of version: Int32) -> String {
        guard version != Self.nilVersion else { return initialValue.description }
        return values.values[Int(versions[Int(version)].value)].description
    }

    /// Returns the value of a version; nil if it is not an integer.
    func integer(of version: Int32) -> Int? {
        values.values[Int(versions[Int(version)].value)].integer
    }

    // MARK: Transactions

    subscript(transaction number: Int32) -> Transaction { transactions[Int(number)] }

    func steps(of transaction: Int32) -> ArraySlice<Step> {
        steps[transactions[Int(transaction)].steps]
    }

    var hasSuccessfulTransaction: Bool { transactions.contains { $0.outcome == .ok } }
}

// MARK: Order in time

/// The order of transactions in time, which some consistency models require them to respect.
///
/// In *process order*, a transaction precedes the next one of the same process (client). In
/// *real-time order*, it precedes every transaction that began after it had completed.
extension TransactionLog {
    /// The successful transactions in the order of their invocations.
    var successfulTransactions: [Int32] {
        transactions.indices.filter { transactions[$0].outcome == .ok }
            .sorted { transactions[$0].begin.index < transactions[$1].begin.index }
            .map(Int32.init)
    }

    func addTimeEdges(to graph: inout DependencyGraph, _ levels: Set<Cycle.OrderingLevel>) {
        if levels.contains(.process) {
            var latestOfProcess: [Int: Int32] = [:]
            // As in Elle, transactions with an unknown outcome do not count.
            for transaction in successfulTransactions {
                let process = self[transaction: transaction].process
                if let previous = latestOfProcess.updateValue(transaction, forKey: process) {
                    graph.add(.process, from: previous, to: transaction)
                }
            }
        }

        if levels.contains(.realtime) { graph.addRealtime(timeline) }
    }

    /// All invocations and successful completions, in history order.
    var timeline: [DependencyGraph.Event] {
        var events: [DependencyGraph.Event] = []
        events.reserveCapacity(transactions.count * 2)
        for (index, transaction) in transactions.enumerated() {
            let number = Int32(index)
            events.append(
                .init(index: transaction.begin.index, transaction: number, isCompletion: false))
            if let end = transaction.end, transaction.outcome == .ok {
                events.append(.init(index: end.index, transaction: number, isCompletion: true))
            }
        }
        return events.sorted { $0.index < $1.index }
    }
}
