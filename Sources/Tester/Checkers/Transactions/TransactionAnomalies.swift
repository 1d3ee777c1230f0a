/// The anomalies found in transactions, before a consistency model decides which are forbidden.
///
/// `ListAnalysis` or `RegisterAnalysis` fills this value. Some anomalies need no cycle detection,
/// such as `a failed transaction's write was read: key 1, value 3`, and are added here by their
/// names in Elle. The others are cycles in `graph`, which `TransactionChecker` searches afterwards.
///
/// Transactions, keys and versions are passed as their numbers in `log`.
///
/// Only the first instance of each type is described, and further instances are counted. The
/// summaries are therefore autoclosures.
struct TransactionAnomalies {
    /// The types of anomalies that need no cycle detection, causes before consequences, with the
    /// advice for each.
    private static let adviceByType: KeyValuePairs = [
        "duplicate-elements": "Each append must take effect once, even if it is retried.",
        "incompatible-order": "Of any two reads of a list, one must be a prefix of the other.",
        "G1a":
            "The writes of a failed transaction must never be read. If the outcome is not certain, "
            + "reply with error 13 instead of a definite error.",
        "dirty-update": "The writes of a failed transaction must not stay in the data.",
        "internal":
            "Within a transaction, a read must agree with its earlier reads and writes of the key.",
        "future-read": "A read must not show a write that comes later in its own transaction.",
        "G1b": "Other transactions may see only the last write of a transaction to a key.",
        "cyclic-versions": "A value that has been replaced must not come back.",
        "lost-update":
            "Of two transactions that read the same value of a key and then write it, only one "
            + "may commit.",
    ]

    private let log: TransactionLog
    private var found: [Anomaly] = []
    var graph: DependencyGraph
    /// The reason why the history cannot be judged; nil if it can.
    var obstacle: String?

    /// Notes on mistakes that Maelstrom does not see.
    var notes: [String] = []
    /// A mistake in `notes` that the history proves, such as `a read returned a value that nobody
    /// wrote`; nil if there is none.
    var defect: String?
    /// A note on the first transaction that read null and then a value from one key; nil if there
    /// is none. It is shown only if a consistency model forbids the anomaly `internal`.
    private(set) var nullThenValueNote: String?

    /// `hasRegisters` is false if the keys hold lists.
    init(_ log: TransactionLog, hasRegisters: Bool) {
        self.log = log
        graph = DependencyGraph(
            transactionCount: log.transactions.count, hasRegisters: hasRegisters)
        obstacle = log.obstacle
    }

    var anomaliesWithoutCycles: [Anomaly] { found.ranked(by: Self.adviceByType) }

    /// Adds an instance of an anomaly, with the transactions' accesses to `key` as its evidence.
    mutating func add(
        _ type: String, _ summary: @autoclosure () -> String, key: Int32, in transactions: [Int32]
    ) {
        found.add(type, summary(), transactions.map { log.accessEvidence(forKey: key, in: $0) })
    }

    /// Adds a read that contradicts an earlier step of its own transaction.
    mutating func addInternalAnomaly(_ read: TransactionLog.Step, in reader: Int32) {
        found.add(
            "internal", "a transaction did not see its own state: key \(log.name(ofKey: read.key))",
            [log.contradictionEvidence(read, in: reader)])
    }

    /// Adds an aborted read (G1a): a read of a version whose transaction failed.
    mutating func addAbortedRead(of version: Int32, from writer: Int32, by reader: Int32) {
        found.add(
            "G1a", "a failed transaction's write was read: \(log.keyAndValue(of: version))",
            log.evidence(of: version, from: writer, readBy: reader))
    }

    /// Adds an intermediate read (G1b): a read of a version that `writer` itself overwrote.
    mutating func addIntermediateRead(of version: Int32, from writer: Int32, by reader: Int32) {
        found.add(
            "G1b", "an intermediate value was read: \(log.keyAndValue(of: version))",
            log.evidence(of: version, from: writer, readBy: reader))
    }

    /// Adds a lost update: two transactions changed the same version of a key.
    mutating func addLostUpdate(
        of value: @autoclosure () -> String, key: Int32, in writers: [Int32]
    ) {
        let keyName = log.name(ofKey: key)
        add(
            "lost-update",
            "an update was lost: two transactions changed \(value()) in key \(keyName)",
            key: key, in: writers)
    }

    /// Adds two reads of a list, neither of which is a prefix of the other.
    mutating func addIncompatibleOrder(_ first: ListAnalysis.Read, _ second: ListAnalysis.Read) {
        found.add(
            "incompatible-order",
            "two reads disagree about the order of a list: key \(log.name(ofKey: first.key))",
            log.incompatibleOrderEvidence(first, second))
    }

    /// Notes that a transaction read null, and then a value that it had not written.
    mutating func noteNullThenValue(_ value: String, of step: TransactionLog.Step, by reader: Int32)
    {
        guard nullThenValueNote == nil else { return }

        nullThenValueNote =
            "A transaction of process \(log[transaction: reader].process) read null and then "
            + "\(value) from key \(log.name(ofKey: step.key)). Maelstrom lets that pass; Elle has "
            + "called it internal since version 0.2.7."
    }
}
