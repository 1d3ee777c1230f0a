import Checkers
import Engine
import Maelstrom
import Workloads

/// The adds and the reads of a counter that has ended with a wrong sum.
///
/// Clients add numbers, called *deltas*, at any node. At the end, each final read must return one
/// of the sums that the checker accepts. If clients added 3 and 4, and n1 finally reads 4, that
/// read is wrong, and its *deviation* is -3. Several sums may be acceptable, because an add without
/// a reply may or may not have taken effect.
struct CounterFailure {
    struct Add {
        let request: TrafficLog.Message
        let answer: TrafficLog.Message?
        let delta: Int

        var node: String { request.destination }
        /// The positions between which the add was *open*: received, but not yet answered.
        var start: Int { request.arrivalOrder ?? request.sendOrder }
        var end: Int { answer?.sendOrder ?? .max }
        var isAcknowledged: Bool { answer?.isOk ?? false }
    }

    struct Read {
        let call: CompletedCall
        let value: Int

        var node: String { call.node }
    }

    /// The adds of each node, in order.
    let addsByNode: [String: [Add]]
    /// All reads that returned an integer, in the order of their requests.
    let reads: [Read]
    let finalReads: [Read]
    private let acceptableSums: [ClosedRange<Int>]

    private static var maxSearchedAdds: Int { 200 }

    /// Fails unless the run is that of a counter with a wrong final read.
    init?(_ run: Diagnosis) {
        guard run.workload.kind == .counter, run.findings.validity == .invalid else { return nil }

        // The checker's results look like `{"final-reads":[7,4],"acceptable":[[7,7]]}`.
        let results = run.findings.results
        let checkedValues = results["final-reads"]?.arrayOrEmpty ?? []
        acceptableSums = (results["acceptable"]?.arrayOrEmpty ?? []).compactMap(Self.parseRange)
        addsByNode = Dictionary(grouping: Self.collectAdds(in: run), by: \.node)
        reads = Self.collectReads(in: run)

        // The last reads in the log count as the final reads only if the checker saw their values.
        finalReads = reads.suffix(checkedValues.count)
        let agreesWithChecker =
            finalReads.map(\.value).sorted() == checkedValues.compactMap(\.integer).sorted()
        guard agreesWithChecker, !acceptableSums.isEmpty, !wrongReads.isEmpty else { return nil }
    }

    /// Parses a range of sums from the checker's results, such as `[7, 9]`.
    private static func parseRange(_ pair: JSONValue) -> ClosedRange<Int>? {
        let bounds = pair.arrayOrEmpty.compactMap(\.integer)
        return bounds.count == 2 ? bounds[0]...bounds[1] : nil
    }

    private static func collectAdds(in run: Diagnosis) -> [Add] {
        let calls = run.nodeNames.flatMap { run.calls(to: $0, ["add"]) }
        return calls.map { request, answer in
            Add(request: request, answer: answer, delta: request.body["delta"]?.integer ?? 0)
        }
    }

    private static func collectReads(in run: Diagnosis) -> [Read] {
        let calls = run.completedCalls("read").sorted { $0.start < $1.start }
        return calls.compactMap { call in
            guard let value = call.answer.body["value"]?.integer else { return nil }
            return Read(call: call, value: value)
        }
    }

    /// The final reads whose value is not acceptable; never empty.
    var wrongReads: [Read] { finalReads.filter { deviation(of: $0.value) != 0 } }

    /// All adds, in order.
    var allAdds: [Add] { addsByNode.values.joined().sorted { $0.start < $1.start } }

    var isGrowOnly: Bool { addsByNode.values.joined().allSatisfy { $0.delta >= 0 } }

    /// Returns the distance from the nearest acceptable sum: negative if `sum` is too low.
    func deviation(of sum: Int) -> Int {
        let distances = acceptableSums.map { range in
            let nearest = min(max(sum, range.lowerBound), range.upperBound)
            return sum &- nearest
        }
        return distances.min { $0.magnitude < $1.magnitude } ?? 0
    }

    /// Returns the deviation in words: `3 too low`, `1 too high` or `right`.
    func describeDeviation(of sum: Int) -> String {
        let deviation = deviation(of: sum)
        guard deviation != 0 else { return "right" }
        return "\(deviation.magnitude) too \(deviation < 0 ? "low" : "high")"
    }

    /// Returns the sum of all adds that clients have sent to a node.
    func total(at node: String) -> Int { (addsByNode[node] ?? []).reduce(0) { $0 + $1.delta } }

    /// Returns the adds, among a node's latest ones, that are open at a position.
    func openAdds(of node: String, at position: Int) -> [Add] {
        let started = (addsByNode[node] ?? [])
            .between(TrafficLog.positionBeforeStart, and: position, by: \.start)
        return started.suffix(Self.maxSearchedAdds).filter { $0.end > position }
    }
}
