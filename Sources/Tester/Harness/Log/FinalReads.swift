import Checkers
import Engine
import Maelstrom
import Workloads

/// The values that each node's final read has shown.
///
/// A real node may ignore a value that it was sent, so only its reads prove what it lacks.
struct FinalReads: Sendable {
    private var shown: [NodeID: ValueSet] = [:]

    /// Adds an event of the recovery period, which begins once all earlier requests have ended.
    mutating func record(
        _ event: RunEvent, _ message: ClientMessage?, of workload: any MaelstromWorkload
    ) {
        guard case .completed(let operation) = event, operation.action == .read,
            let reply = message?.reply
        else { return }
        let numbers = workload.values(shownBy: reply, to: .read).compactMap(\.integer)
        shown[operation.node] = ValueSet(numbers.compactMap(ValueID.init(ofClient:)))
    }

    /// Returns the first of `count` values that one read shows and another lacks; nil if they
    /// agree.
    func firstMissingValue(below count: Int) -> ValueID? {
        let all = shown.values.reduce(into: ValueSet()) { $0.formUnion($1) }
        return shown.values.compactMap { all.subtracting($0).min() }.filter { $0.index < count }
            .min()
    }
}
