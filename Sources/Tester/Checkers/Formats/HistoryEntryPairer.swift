import JSON

/// Pairs the invocations and completions of a history into operations.
struct HistoryEntryPairer {
    /// An entry, as Jepsen records it.
    struct Entry {
        /// The number of the client; nil if the history has a single one without a number.
        var process: Int?
        /// False for an entry of the nemesis.
        var isClient = true
        /// `invoke`, `ok`, `fail` or `info`.
        var type = ""
        var function = ""
        var value = JSONValue.null
        /// The time since the start of the run; nil if the entry has none.
        var nanoseconds: Int64?
        var isFinal = false
        /// The error that the client got instead of a valid reply; null if there was none.
        var error = JSONValue.null

        init() {}

        /// Creates an entry from the process, the type, the function and the value. A time in
        /// milliseconds may follow, or `"final"`. Without a time, entries are 10 ms apart. Returns
        /// nil for anything else.
        init?(_ fields: [JSONValue], index: Int) {
            // The nemesis has a name instead of a number.
            if case .string? = fields.first {
                isClient = false
                return
            }
            guard fields.count >= 4, let process = fields[0].integer,
                case .string(let type) = fields[1], case .string(let function) = fields[2]
            else { return nil }
            let milliseconds = fields.dropFirst(4).first?.integer ?? index * 10
            self.process = process
            self.type = type
            self.function = function
            value = fields[3]
            nanoseconds = Int64(clamping: milliseconds.multipliedReportingOverflow(by: 1_000_000).0)
            isFinal = fields.dropFirst(4).contains("final")
        }
    }

    private var begun: [Int: (entry: Entry, moment: HistoryOperation.Moment)] = [:]
    /// The number of entries so far.
    private(set) var count = 0
    /// Three years in nanoseconds.
    private static let longestRun = 100_000_000_000_000_000 as Int64
    /// The time at which the history begins; nil before the first entry with a time.
    private var start: Int64?
    /// The time of the last entry that has one.
    private var now = -1 as Int64
    /// The number of completions without an invocation. Elle's examples have no invocations.
    private var orphanCount = 0
    /// The completed operations that have not been taken, in completion order.
    private var ended: [HistoryOperation] = []
    /// The number of all operations that have ended.
    private var endedCount = 0

    /// The history index of the oldest open invocation.
    var oldestOpenIndex: Int { begun.values.map(\.moment.index).min() ?? count }

    /// Removes and returns the operations that have ended.
    mutating func takeEnded() -> [HistoryOperation] {
        defer { ended = [] }
        return ended
    }

    /// Adds the next entry. Returns an error message if it is inconsistent with earlier entries.
    mutating func add(_ entry: Entry) -> String? {
        // Differences of times must not overflow.
        if let time = entry.nanoseconds.map({ min(max($0, 0), .max / 2) }) {
            // Some tools write Unix time.
            let start = start ?? (time > Self.longestRun ? time : 0)
            self.start = start
            now = max(0, time - start)
        }
        let moment = HistoryOperation.Moment(index: count, nanoseconds: now)
        count += 1
        guard entry.isClient else { return nil }
        let process = entry.process ?? 0
        let client = entry.process.map { "process \($0)" } ?? "a client without a :process"
        guard entry.type != "invoke" else {
            guard orphanCount == 0 else {
                return "operations have ended before the first one began, so the start of the "
                    + "history seems to be missing"
            }
            let previous = begun.updateValue((entry, moment), forKey: process)
            return previous.map { _ in
                "\(client) begins an operation before its previous one has ended"
            }
        }
        let outcome: HistoryOperation.Outcome
        switch entry.type {
        case "ok": outcome = .ok
        case "fail": outcome = .failed
        case "info": outcome = .indeterminate
        default: return "the type '\(entry.type)' is not invoke, ok, fail or info"
        }
        guard let (request, begin) = begun.removeValue(forKey: process) ?? implicitInvocation(entry)
        else {
            return "\(client) ends an operation that it has not begun"
        }
        var operation = HistoryOperation(
            process: process, function: request.function, request: request.value, begin: begin,
            end: (moment, outcome, entry.value), isFinal: request.isFinal)
        operation.error = entry.error
        ended.append(operation)
        endedCount += 1
        return nil
    }

    /// Returns the completion `entry` as its own invocation, if the history has no invocations. Its
    /// start is unknown, so it follows no other operation. That suffices for transactions and logs.
    private mutating func implicitInvocation(
        _ entry: Entry
    ) -> (entry: Entry, moment: HistoryOperation.Moment)? {
        guard begun.isEmpty, endedCount == orphanCount,
            ["txn", "send", "poll", "assign", "subscribe"].contains(entry.function)
        else { return nil }
        orphanCount += 1
        return (entry, HistoryOperation.Moment(index: count - Int.max / 2, nanoseconds: now))
    }

    /// The operations not yet taken: completed operations in completion order, then open
    /// operations.
    var operations: [HistoryOperation] {
        let open = begun.values.sorted { $0.moment.index < $1.moment.index }.map { entry, begin in
            HistoryOperation(
                process: entry.process ?? 0, function: entry.function, request: entry.value,
                begin: begin, isFinal: entry.isFinal)
        }
        return ended + open
    }
}
