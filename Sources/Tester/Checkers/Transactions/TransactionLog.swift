import JSON

/// The transactions of a history, with interned keys and values.
struct TransactionLog: Sendable {
    /// A read or a write of one key.
    struct Step: Sendable {
        let isRead: Bool
        let key: Int32
        /// The version that was written, or read from a register; -1 for nil.
        let version: Int32
        /// The range in `elements` of the list that was read; nil if the read returned null.
        let elements: Range<Int>?
    }

    struct Transaction: Sendable {
        let process: Int
        let begin: HistoryOperation.Moment
        let end: HistoryOperation.Moment?
        let outcome: HistoryOperation.Outcome
        let steps: Range<Int>

        /// True unless the transaction is known to have failed.
        var mayHaveCommitted: Bool { outcome != .failed }
    }

    /// A value of a key.
    struct Version: Sendable {
        let key: Int32
        let value: Int32
    }

    private(set) var transactions: [Transaction] = []
    private(set) var steps: [Step] = []
    /// The versions in the lists that were read, one list after another.
    private(set) var elements: [Int32] = []
    private(set) var versions: [Version] = []
    private(set) var keys = Interner()
    private var values = Interner()
    private var versionNumbers: [UInt64: Int32] = [:]
    /// The number of replies whose steps differ from the request's, with the first example; nil if
    /// there are none.
    private(set) var changedReplies: (count: Int, example: String)?
    private var hasTextKeys = false
    private var hasOtherKeys = false
    /// The reason why the checker gives up; nil if there is none.
    private(set) var obstacle: String?
    /// The value of each register before the first write; null unless the user specified another.
    private let initialValue: JSONValue
    /// True if reads return lists.
    private let readsLists: Bool

    init(initialValue: JSONValue, readsLists: Bool) {
        self.initialValue = initialValue
        self.readsLists = readsLists
    }

    /// Adds a transaction.
    mutating func add(_ operation: HistoryOperation) {
        let start = steps.count
        let list = Self.steps(of: operation)
        if operation.outcome == .ok, !Self.fits(list, operation.request) {
            let example = changedReplies?.example ?? "\(operation.result) for \(operation.request)"
            changedReplies = ((changedReplies?.count ?? 0) + 1, example)
            // The request's keys also count when key types are compared.
            for step in operation.request.arrayOrEmpty where step.arrayOrEmpty.count > 1 {
                noteType(of: step.arrayOrEmpty[1])
            }
        }
        for step in list {
            guard case .array(let parts) = step, parts.count >= 3, case .string(let name) = parts[0]
            else {
                obstacle = obstacle ?? "a transaction has the step \(step), not [f, key, value]"
                continue
            }
            add(name, parts[1], parts[2], of: operation)
        }
        transactions.append(
            Transaction(
                process: operation.process, begin: operation.begin, end: operation.end,
                outcome: operation.outcome, steps: start..<steps.count))
    }

    /// Returns the steps of a reply, or those of the request if there was no reply.
    private static func steps(of operation: HistoryOperation) -> [JSONValue] {
        if case .array(let steps) = operation.result, operation.outcome == .ok || !steps.isEmpty {
            return steps
        }
        return operation.request.arrayOrEmpty
    }

    private mutating func noteType(of key: JSONValue) {
        if case .string = key { hasTextKeys = true } else { hasOtherKeys = true }
    }

    /// Returns true if a reply has the steps of its request, apart from the values of reads.
    private static func fits(_ reply: [JSONValue], _ request: JSONValue) -> Bool {
        guard case .array(let request) = request, request.count == reply.count else { return false }
        return zip(reply, request).allSatisfy { step, asked in
            guard case .array(let step) = step, case .array(let asked) = asked, step.count == 3,
                asked.count == 3, step[0] == asked[0], step[1] == asked[1]
            else { return false }
            if case .string(let name) = step[0], isRead(name) { return true }
            return step[2] == asked[2]
        }
    }

    /// Returns true for the name of a read; Knossos writes it in full.
    private static func isRead(_ name: String) -> Bool { name == "r" || name == "read" }

    private mutating func add(
        _ name: String, _ keyValue: JSONValue, _ value: JSONValue, of operation: HistoryOperation
    ) {
        let key = keys.intern(of: keyValue)
        noteType(of: keyValue)
        guard Self.isRead(name) else {
            if value == .null, operation.outcome == .ok {
                obstacle = obstacle ?? "a reply says that null was written to key \(keyValue)"
            }
            if value == initialValue, value != .null, operation.outcome != .failed {
                obstacle =
                    obstacle
                    ?? "\(value) was written to key \(keyValue), and is also its initial value, so "
                    + "reads of it are ambiguous"
            }
            let version = version(key, value)
            steps.append(Step(isRead: false, key: key, version: version, elements: nil))
            return
        }
        guard readsLists else {
            let isInitial = value == .null || value == initialValue
            let version = isInitial ? -1 : version(key, value)
            steps.append(Step(isRead: true, key: key, version: version, elements: nil))
            return
        }
        var range: Range<Int>?
        if case .array(let list) = value {
            let start = elements.count
            for element in list { elements.append(version(key, element)) }
            range = start..<elements.count
        } else if value != .null {
            obstacle = obstacle ?? "a read of key \(keyValue) returned \(value), not a list"
        }
        steps.append(Step(isRead: true, key: key, version: -1, elements: range))
    }

    private mutating func version(_ key: Int32, _ value: JSONValue) -> Int32 {
        let value = values.intern(of: value)
        let next = Int32(versions.count)
        let name = UInt64(UInt32(key)) << 32 | UInt64(UInt32(value))
        let number = versionNumbers[name, default: next]
        if number == next {
            versionNumbers[name] = next
            versions.append(Version(key: key, value: value))
        }
        return number
    }

    /// The value of a version as text; the initial value for -1.
    func valueText(of version: Int32) -> String {
        version < 0
            ? initialValue.description
            : values.values[Int(versions[Int(version)].value)].description
    }

    /// The value of a version; nil if it is not an integer.
    func integer(of version: Int32) -> Int? {
        values.values[Int(versions[Int(version)].value)].integer
    }

    /// True if a client got the result of a transaction.
    var hasSuccessfulTransaction: Bool { transactions.contains { $0.outcome == .ok } }

    func name(ofKey key: Int32) -> String { keys.values[Int(key)].description }

    func key(of version: Int32) -> Int32 { versions[Int(version)].key }

    /// The versions of each key. O(versions).
    var versionsOfKeys: GroupedLists<Int32> {
        GroupedLists(Array(0..<Int32(versions.count)), count: keys.values.count, by: key(of:))
    }

    /// The successful transactions in the order of their requests.
    var successfulTransactions: [Int32] {
        transactions.indices.filter { transactions[$0].outcome == .ok }
            .sorted { transactions[$0].begin.index < transactions[$1].begin.index }.map(Int32.init)
    }

    /// True if some keys are numbers and some are strings, which Maelstrom's checker of registers
    /// does not accept.
    var hasMixedKeyTypes: Bool { hasTextKeys && hasOtherKeys }

    /// Adds the process and real-time edges that `times` asks for to `graph`.
    func addTimeEdges(to graph: inout DependencyGraph, _ times: Set<Cycle.OrderingLevel>) {
        if times.contains(.process) {
            var last: [Int: Int32] = [:]
            // As in Elle, only successful transactions count, not indeterminate transactions.
            for index in successfulTransactions {
                let process = transactions[Int(index)].process
                if let previous = last.updateValue(index, forKey: process) {
                    graph.add(.process, from: previous, to: index)
                }
            }
        }
        if times.contains(.realtime) { graph.addRealtime(timeline) }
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
