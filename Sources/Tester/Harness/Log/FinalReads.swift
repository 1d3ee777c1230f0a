import Checkers
import Engine
import Maelstrom
import Workloads

/// The values that each node has shown in its final read.
///
/// A real node may ignore a value that it was sent, so only its reads prove what it lacks. If n0
/// shows `[0, 1, 2]` and n1 shows `[0, 2]`, the value 1 is missing.
struct FinalReads: Sendable {
    private var valuesByNode: [NodeID: ValueSet] = [:]

    /// Keeps the values in the reply if `event` completes a read. Pass only events of the recovery
    /// period, which begins once all earlier requests have ended.
    mutating func record(
        _ event: TraceEvent, _ message: ClientMessage?, of workload: any MaelstromWorkload
    ) {
        guard case .completed(let operation) = event, operation.action == .read,
            let reply = message?.reply
        else { return }

        // Clients add the values 0, 1, 2 and so on. Whatever cannot be such a value is dropped.
        let numbers = workload.values(shownBy: reply, to: .read).compactMap(\.integer)
        valuesByNode[operation.node] = ValueSet(numbers.compactMap(ValueID.init(ofClient:)))
    }

    /// Returns the lowest value that one read shows and another lacks; nil if there is none.
    /// Clients have added `count` values, so a node has made up any value from `count` on, and it
    /// is ignored.
    func firstMissingValue(below count: Int) -> ValueID? {
        var shownByAnyNode = ValueSet()
        for values in valuesByNode.values { shownByAnyNode.formUnion(values) }

        let firstMissingOfEachNode = valuesByNode.values.compactMap { values in
            shownByAnyNode.subtracting(values).min()
        }
        return firstMissingOfEachNode.filter { $0.index < count }.min()
    }
}
