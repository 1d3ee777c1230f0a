import Checkers
import Engine
import Maelstrom
import Workloads

/// The values that the reads of a set workload, such as `broadcast`, show or lack.
///
/// If n0 finally reads `[1, 2, 3]` and n1 reads `[1, 3]`, the read of n1 is *incomplete*.
extension Diagnosis {
    struct IncompleteRead {
        let read: CompletedCall
        let missingValues: ValueSet

        var node: String { read.node }
    }

    /// The successful reads of a node, in order.
    func successfulReads(of node: String) -> [CompletedCall] {
        completedCalls("read", by: node).filter(\.answer.isOk)
    }

    /// Finds out which messages carried each value; nil unless the workload is a set, and the
    /// traffic log still has all messages of the run.
    func traceValueFlow() -> ValueFlow? {
        guard workload.spreadsValues, trafficLog.isComplete else { return nil }

        var shownValuesByNode: [String: ValueSet] = [:]
        for node in nodeNames {
            var shown = ValueSet()
            for read in successfulReads(of: node) { shown.formUnion(read.answer.shownValues) }
            shownValuesByNode[node] = shown
        }

        return ValueFlow(
            trafficLog, nodeNames: nodeNames, valueKeys: workload.valueKeys,
            shownValues: shownValuesByNode)
    }

    /// Returns the final reads that lack a value which the checker reports as lost, or which
    /// another final read shows.
    func findIncompleteReads() -> [IncompleteRead] {
        guard workload.spreadsValues, let start = trafficLog.timing.finalReadsStart else {
            return []
        }
        let lastReads = nodeNames.compactMap { successfulReads(of: $0).last }
        let finalReads = lastReads.filter { $0.request.sentAt >= start }

        let lostNumbers = findings.results["lost"]?.arrayOrEmpty.compactMap(\.integer) ?? []
        var lostOrShown = ValueSet(lostNumbers.compactMap(ValueID.init(ofClient:)))
        for read in finalReads { lostOrShown.formUnion(read.answer.shownValues) }

        // Leave out numbers that no client added. Clients add 0, 1, 2 and so on, so after 50 adds,
        // a value whose number (`index`) is 50 or more was made up by a node.
        let expected = ValueSet(lostOrShown.filter { $0.index < trafficLog.addedValueCount })

        return finalReads.compactMap { read in
            let missing = expected.subtracting(read.answer.shownValues)
            return missing.isEmpty ? nil : IncompleteRead(read: read, missingValues: missing)
        }
    }
}
