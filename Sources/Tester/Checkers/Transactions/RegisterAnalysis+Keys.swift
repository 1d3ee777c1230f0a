extension RegisterAnalysis {
    /// Adds the version edges that `order` implies. A key whose versions would form a cycle gets no
    /// such edges, and is reported as `cyclic-versions`.
    mutating func addVersionEdges(_ order: KeyOrder) {
        let found = VersionOrder(log, order).edges
        guard !found.isEmpty else { return }
        // Nil comes before all values.
        var backward = found.filter { $0.to < 0 }
        let all = versionGraph(
            of: versionEdges + found.filter { $0.to >= 0 }.map { ($0.from, $0.to) })
        let components = all.components(.writeWrite)
        if components.hasCycles {
            backward += found.filter {
                $0.to >= 0
                    && components.componentOfNode[Int($0.from)]
                        == components.componentOfNode[Int($0.to)]
            }
        }
        // A read makes the clearest example.
        backward = backward.filter(\.isRead) + backward.filter { !$0.isRead }
        var cyclicKeys: Set<Int32> = []
        for versionEdge in backward where cyclicKeys.insert(log.key(of: versionEdge.from)).inserted
        {
            anomalies.add(
                "cyclic-versions", log.backwardEdgeSummary(versionEdge),
                key: log.key(of: versionEdge.from),
                in: [versionEdge.earlierTransaction, versionEdge.laterTransaction])
        }
        versionEdges += found.filter { !cyclicKeys.contains(log.key(of: $0.from)) }
            .map { ($0.from, $0.to) }
        backwardEdge = backward.first
    }

    /// Returns a counterexample to the linearizability of the keys; nil if there is none.
    static func linearizabilityViolation(in log: TransactionLog) -> String? {
        let analysis = RegisterAnalysis(log, .linearizable)
        if let backward = analysis.backwardEdge { return log.backwardEdgeSummary(backward) }
        var graph = analysis.anomalies.graph
        log.addTimeEdges(to: &graph, [.realtime])
        return CycleSearch.findings(in: graph, upTo: .realtime).first { $0.example != nil }.map {
            log.anomaly(of: $0).evidence.map { "process \($0.process) \($0.text)" }
                .joined(separator: "; ")
        }
    }
}

extension TransactionLog {
    /// Describes a version edge that contradicts the version order, such as
    /// `process 2 read 1 from key 7 after 2 had been written`.
    func backwardEdgeSummary(_ versionEdge: VersionOrder.VersionEdge) -> String {
        let process = transactions[Int(versionEdge.laterTransaction)].process
        let verb = versionEdge.isRead ? "read" : "wrote"
        let wasWritten = steps[transactions[Int(versionEdge.earlierTransaction)].steps].contains {
            !$0.isRead && $0.version == versionEdge.from
        }
        return "process \(process) \(verb) \(valueText(of: versionEdge.to)) "
            + (versionEdge.isRead ? "from" : "to") + " key \(keyName(versionEdge.from)) after "
            + "\(valueText(of: versionEdge.from)) had been \(wasWritten ? "written" : "read")"
    }
}
