import Checkers
import Engine
import Maelstrom
import Workloads

/// The adds and the final reads of a counter that has ended with a wrong sum.
struct CounterFailure {
    /// A client's request to add a number.
    struct Add {
        let request: TrafficLog.Message
        let answer: TrafficLog.Message?
        let delta: Int

        var node: String { request.destination }
        /// The positions in the traffic log between which the request was open.
        var start: Int { request.arrivalOrder ?? request.sendOrder }
        var end: Int { answer?.sendOrder ?? .max }
        var isAcknowledged: Bool { answer?.isOk ?? false }
    }

    /// A client's read, with its result.
    struct Read {
        let call: CompletedCall
        let value: Int

        var node: String { call.node }
    }

    /// The adds of each node, in order.
    let adds: [String: [Add]]
    /// All answered reads, in the order of their requests.
    let reads: [Read]
    let finalReads: [Read]
    /// The sums that a final read may have.
    private let acceptable: [ClosedRange<Int>]

    /// Fails unless the run is that of a counter with a wrong final read.
    init?(_ run: Diagnosis) {
        let results = run.findings.results
        guard run.workload.kind == .counter, run.findings.validity == .invalid else { return nil }
        acceptable = (results["acceptable"]?.arrayOrEmpty ?? []).compactMap { range in
            let bounds = range.arrayOrEmpty.compactMap(\.integer)
            return bounds.count == 2 ? bounds[0]...bounds[1] : nil
        }
        reads = run.completedCalls("read").sorted { $0.start < $1.start }.compactMap { call in
            call.answer.body["value"]?.integer.map { Read(call: call, value: $0) }
        }
        let judged = results["final-reads"]?.arrayOrEmpty ?? []
        finalReads = reads.suffix(judged.count)
        let all = run.nodeNames.flatMap { run.calls(to: $0, ["add"]) }.map {
            Add(request: $0, answer: $1, delta: $0.body["delta"]?.integer ?? 0)
        }
        adds = Dictionary(grouping: all, by: \.node)
        guard finalReads.map(\.value).sorted() == judged.compactMap(\.integer).sorted(),
            !acceptable.isEmpty, !wrongReads.isEmpty
        else { return nil }
    }

    var wrongReads: [Read] { finalReads.filter { deviation(of: $0.value) != 0 } }

    /// All adds, in order.
    var allAdds: [Add] { adds.values.joined().sorted { $0.start < $1.start } }

    /// True if no client has added a negative number.
    var isGrowOnly: Bool { adds.values.joined().allSatisfy { $0.delta >= 0 } }

    /// Returns the distance from the nearest acceptable sum: negative if `sum` is too low.
    func deviation(of sum: Int) -> Int {
        acceptable.map { sum &- min(max(sum, $0.lowerBound), $0.upperBound) }
            .min { $0.magnitude < $1.magnitude } ?? 0
    }

    /// Returns the error in words, such as `3 too low`.
    func describeDeviation(of sum: Int) -> String {
        let error = deviation(of: sum)
        return error == 0 ? "right" : "\(error.magnitude) too \(error < 0 ? "low" : "high")"
    }

    /// Returns the sum of all adds that clients have sent to a node.
    func total(at node: String) -> Int { (adds[node] ?? []).reduce(0) { $0 + $1.delta } }

    /// Returns the adds, among a node's latest 200, that are open at a position in the traffic log.
    func openAdds(of node: String, at position: Int) -> [Add] {
        (adds[node] ?? []).between(-1, and: position, by: \.start).suffix(200)
            .filter { $0.end > position }
    }
}

/// The service keys in which nodes keep a counter: keys that they change and read, and that only
/// ever hold integers of a plausible size.
struct StoredCounter {
    /// The keys, in the order of their first use.
    let cells: [StoreAccess.StoreKey]
    /// The requests for these keys, in the order in which the services got them.
    let accesses: [StoreAccess]
    /// The last value of each key.
    let values: [StoreAccess.StoreKey: Int]

    init(_ all: [StoreAccess], for sum: CounterFailure) {
        let limit = 3 * sum.adds.values.joined().reduce(10) { $0 + $1.delta.magnitude }
        var values: [StoreAccess.StoreKey: Int] = [:]
        var others: Set<StoreAccess.StoreKey> = []
        for access in all where access.isAcceptedChange {
            if let value = access.attemptedValue?.integer, value.magnitude <= limit {
                values[access.storeKey] = value
            } else {
                others.insert(access.storeKey)
            }
        }
        let read = Set(all.filter(\.isRead).map(\.storeKey))
        // There may be one key per node, including a key that is never read.
        let pattern = { (cell: StoreAccess.StoreKey) in
            cell.store + cell.key.plainText.filter { !$0.isNumber }
        }
        let patterns = Set(read.map(pattern))
        let counted = Set(values.keys.filter { patterns.contains(pattern($0)) }).subtracting(others)
        var seen: Set<StoreAccess.StoreKey> = []
        accesses = all.filter { counted.contains($0.storeKey) }
        cells = accesses.map(\.storeKey).filter { seen.insert($0).inserted }
        self.values = values.filter { counted.contains($0.key) }
    }

    var total: Int { values.values.reduce(0, +) }

    /// The accepted requests that have added something.
    var changes: [StoreAccess] { accesses.filter { $0.isAcceptedChange && $0.difference != 0 } }

    /// Returns the service reads that a node made for a client's read. For a key that it did not
    /// read then, returns the node's previous read.
    func reads(for call: CompletedCall) -> [[StoreAccess]] {
        let own = accesses.filter {
            $0.isRead && $0.node == call.node && $0.answer?.arrivalOrder ?? .max < call.end
        }
        let byCell = Dictionary(grouping: own, by: \.storeKey)
        return cells.compactMap { byCell[$0] }.map { reads in
            let during = reads.filter { $0.request.sendOrder > call.start }
            return during.isEmpty ? reads.suffix(1) : during
        }
    }
}
