/// Finding the version edges that contradict the assumed `KeyOrder`.
///
/// If one client writes 1 and then 2, and another reads 2 and then 1, the edges 1 → 2 and 2 → 1
/// form a cycle. An edge that lies on a cycle is called *backward*, and so is an edge that leads to
/// the nil version.
extension RegisterAnalysis {
    /// Returns the backward edges, the clearest example first.
    func backwardEdges(
        among observed: [VersionOrder.ObservedEdge]
    ) -> [VersionOrder.ObservedEdge] {
        // Nil comes before all values.
        var backward = observed.filter { $0.leadsToNil }

        let betweenValues = observed.filter { !$0.leadsToNil }
        let allEdges = versionEdges + betweenValues.map { VersionEdge(from: $0.from, to: $0.to) }
        // An edge lies on a cycle if its ends are in one strongly connected component.
        let components = versionGraph(of: allEdges).components(.writeWrite)
        if components.hasCycles {
            backward += betweenValues.filter {
                components.componentOfNode[Int($0.from)] == components.componentOfNode[Int($0.to)]
            }
        }

        // An edge whose later version was read, and not written, makes the clearest example.
        return backward.filter(\.isRead) + backward.filter { !$0.isRead }
    }

    /// Returns a counterexample to the linearizability of the keys: a backward edge, or else a
    /// cycle of transactions. Returns nil if there is none.
    static func linearizabilityViolation(in log: TransactionLog) -> String? {
        let analysis = RegisterAnalysis(log, .linearizable)
        if let edge = analysis.backwardEdge { return log.summary(ofBackward: edge) }

        // A finding has no example cycle if the search ran out of budget.
        var graph = analysis.anomalies.graph
        log.addTimeEdges(to: &graph, [.realtime])
        let findings = CycleSearch.findings(in: graph, upTo: .realtime)
        guard let finding = findings.first(where: { $0.example != nil }) else { return nil }

        let lines = log.anomaly(of: finding).evidence.map { "process \($0.process) \($0.text)" }
        return lines.joined(separator: "; ")
    }
}

extension TransactionLog {
    /// Describes a version edge that contradicts the version order, such as
    /// `process 2 read 1 from key 7 after 2 had been written`.
    func summary(ofBackward edge: VersionOrder.ObservedEdge) -> String {
        let process = self[transaction: edge.laterTransaction].process
        let key = keyName(of: edge.from)
        let laterValue = valueText(of: edge.to)
        let laterAccess =
            edge.isRead ? "read \(laterValue) from key \(key)" : "wrote \(laterValue) to key \(key)"

        let wasWritten = steps(of: edge.earlierTransaction).contains {
            !$0.isRead && $0.version == edge.from
        }
        let earlierAccess =
            "\(valueText(of: edge.from)) had been \(wasWritten ? "written" : "read")"
        return "process \(process) \(laterAccess) after \(earlierAccess)"
    }
}
