import JSON

/// Pairs the invocations and completions of a history into operations.
///
/// A *process* is a client with at most one open operation, so a completion belongs to the latest
/// invocation of its process. These entries become one read that returned 7:
///
///     {:type :invoke, :process 0, :f :read, :value nil}
///     {:type :ok,     :process 0, :f :read, :value 7}
struct HistoryEntryPairer {
    /// An invocation or a completion, as Jepsen records it.
    struct Entry {
        /// The number of the client; nil if the history has a single one without a number, which
        /// then counts as process 0.
        var process: Int?
        /// False for an entry of the nemesis.
        var isClient = true
        /// `invoke`, or the outcome of a completion: `ok`, `fail`, or `info` if it is unknown.
        var type = ""
        var function = ""
        var value = JSONValue.null
        /// The time since the start of the run; nil if the entry has none.
        var nanoseconds: Int64?
        /// True for an entry of the last phase of a test, such as a final read.
        var isFinal = false
        /// The error that the client got instead of a valid reply; null if there was none.
        var error = JSONValue.null

        init() {}

        /// Creates an entry from a list such as `[0, "ok", "write", [7, 3], 20, "final"]`: the
        /// process, the type, the function and the value. A time in milliseconds and `"final"` are
        /// optional. Returns nil for a list of another shape.
        ///
        /// `index` is the number of entries before it. Without a time, it gets `index` × 10 ms.
        init?(_ fields: [JSONValue], index: Int) {
            // The nemesis has a name instead of a number.
            if case .string? = fields.first {
                isClient = false
                return
            }

            guard fields.count >= 4, let process = fields[0].integer,
                case .string(let type) = fields[1], case .string(let function) = fields[2]
            else { return nil }
            self.process = process
            self.type = type
            self.function = function
            value = fields[3]

            let optionalFields = fields.dropFirst(4)
            let milliseconds = optionalFields.first?.integer ?? index * 10
            // The conversion to nanoseconds must not overflow.
            let clampedMilliseconds = min(max(Int64(milliseconds), 0), Int64.max / 1_000_000)
            nanoseconds = clampedMilliseconds * 1_000_000
            isFinal = optionalFields.contains("final")
        }

        /// The client in an error message, such as `process 4`.
        fileprivate var clientName: String {
            guard let process else { return "a client without a :process" }
            return "process \(process)"
        }
    }

    private struct Invocation {
        let entry: Entry
        let moment: HistoryOperation.Moment
    }

    /// About three years. Some tools record Unix time, and not the time since the start of the run.
    /// If the first time of a history is above this, it is taken for Unix time.
    private static var longestRunNanoseconds: Int64 { 100_000_000_000_000_000 }

    private(set) var count = 0
    private var openInvocations: [Int: Invocation] = [:]
    /// The completed operations that `takeEnded` has not returned yet, in completion order.
    private var ended: [HistoryOperation] = []
    private var hasInvocations = false
    /// True once a completion without an invocation has been accepted. Elle's examples consist of
    /// such completions.
    private var hasLoneCompletions = false

    /// The recorded time at which the history begins; nil before the first entry with a time.
    private var startNanoseconds: Int64?
    /// The time since the start, of the last entry that has a time; -1 before the first.
    private var elapsedNanoseconds: Int64 = -1

    /// The number of entries before the oldest open invocation; `count` if none is open.
    var oldestOpenIndex: Int { openInvocations.values.map(\.moment.index).min() ?? count }

    /// The operations not yet taken: completed operations in completion order, then open
    /// operations.
    var operations: [HistoryOperation] {
        let oldestFirst = openInvocations.values.sorted { $0.moment.index < $1.moment.index }
        let open = oldestFirst.map { invocation in
            let entry = invocation.entry
            return HistoryOperation(
                process: entry.process ?? 0, function: entry.function, request: entry.value,
                begin: invocation.moment, isFinal: entry.isFinal)
        }
        return ended + open
    }

    mutating func takeEnded() -> [HistoryOperation] {
        defer { ended = [] }
        return ended
    }

    /// Adds the next entry. Returns an error message if it is inconsistent with earlier entries.
    mutating func add(_ entry: Entry) -> String? {
        if let time = entry.nanoseconds { setClock(to: time) }
        let moment = HistoryOperation.Moment(index: count, nanoseconds: elapsedNanoseconds)
        count += 1
        guard entry.isClient else { return nil }

        switch entry.type {
        case "invoke": return addInvocation(entry, at: moment)
        case "ok": return addCompletion(entry, .ok, at: moment)
        case "fail": return addCompletion(entry, .failed, at: moment)
        case "info": return addCompletion(entry, .indeterminate, at: moment)
        default: return "the type '\(entry.type)' is not invoke, ok, fail or info"
        }
    }

    /// Sets `elapsedNanoseconds`. Unix times count from the first time in the history, and other
    /// times from zero.
    private mutating func setClock(to recordedNanoseconds: Int64) {
        // Differences of times must not overflow.
        let time = min(max(recordedNanoseconds, 0), .max / 2)

        let isUnixTime = time > Self.longestRunNanoseconds
        let start = startNanoseconds ?? (isUnixTime ? time : 0)
        startNanoseconds = start
        elapsedNanoseconds = max(0, time - start)
    }

    /// Begins an operation. Returns an error message, or nil.
    private mutating func addInvocation(
        _ entry: Entry, at moment: HistoryOperation.Moment
    ) -> String? {
        guard !hasLoneCompletions else {
            return "operations have ended before the first one began, so the start of the "
                + "history seems to be missing"
        }

        hasInvocations = true
        let invocation = Invocation(entry: entry, moment: moment)
        let previous = openInvocations.updateValue(invocation, forKey: entry.process ?? 0)
        guard previous == nil else {
            return "\(entry.clientName) begins an operation before its previous one has ended"
        }
        return nil
    }

    /// Ends the open operation of the entry's process. Returns an error message, or nil.
    private mutating func addCompletion(
        _ entry: Entry, _ outcome: HistoryOperation.Outcome, at moment: HistoryOperation.Moment
    ) -> String? {
        let process = entry.process ?? 0
        let recorded = openInvocations.removeValue(forKey: process)
        guard let invocation = recorded ?? implicitInvocation(for: entry) else {
            return "\(entry.clientName) ends an operation that it has not begun"
        }

        let request = invocation.entry
        var operation = HistoryOperation(
            process: process, function: request.function, request: request.value,
            begin: invocation.moment, end: (moment, outcome, entry.value), isFinal: request.isFinal)
        operation.error = entry.error
        ended.append(operation)
        return nil
    }

    /// Makes up the invocation of a completion that has none. Returns nil unless both hold:
    ///
    /// - The history has had only completions so far.
    /// - The operation is a transaction or belongs to a Kafka-style log. These can be judged
    ///   without knowing when they began.
    private mutating func implicitInvocation(for completion: Entry) -> Invocation? {
        let transactionAndLogFunctions = ["txn", "send", "poll", "assign", "subscribe"]
        guard !hasInvocations, transactionAndLogFunctions.contains(completion.function) else {
            return nil
        }
        hasLoneCompletions = true

        // The operation may have begun at any time, so its invocation goes before all real entries.
        // Adding `count` gives each made-up invocation its own index.
        let farBelowZero = -(Int.max / 2)
        let indexBeforeAllEntries = farBelowZero + count
        let moment = HistoryOperation.Moment(
            index: indexBeforeAllEntries, nanoseconds: elapsedNanoseconds)
        return Invocation(entry: completion, moment: moment)
    }
}
