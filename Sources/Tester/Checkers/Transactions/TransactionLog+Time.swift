/// The order of transactions in time, which some consistency models require them to respect.
///
/// In *process order*, a transaction precedes the next one of the same process (client). In
/// *real-time order*, it precedes every transaction that began after it had completed.
extension TransactionLog {
    /// The successful transactions in the order of their invocations.
    var successfulTransactions: [Int32] {
        transactions.indices.filter { transactions[$0].outcome == .ok }
            .sorted { transactions[$0].begin.index < transactions[$1].begin.index }
            .map(Int32.init)
    }

    func addTimeEdges(to graph: inout DependencyGraph, _ levels: Set<Cycle.OrderingLevel>) {
        if levels.contains(.process) {
            var latestOfProcess: [Int: Int32] = [:]
            // As in Elle, transactions with an unknown outcome do not count.
            for transaction in successfulTransactions {
                let process = self[transaction: transaction].process
                if let previous = latestOfProcess.updateValue(transaction, forKey: process) {
                    graph.add(.process, from: previous, to: transaction)
                }
            }
        }

        if levels.contains(.realtime) { graph.addRealtime(timeline) }
    }

    /// All invocations and successful completions, in history order.
    var timeline: [DependencyGraph.Event] {
        var events: [DependencyGraph.Event] = []
        events.reserveCapacity(transactions.count * 2)
        for (index, transaction) in transactions.enumerated() {
            let number = Int32(index)
            events.append(
                .init(index: transaction.begin.index, transaction: number, isCompletion: false))
            if let end = transaction.end, transaction.outcome == .ok {
                events.append(.init(index: end.index, transaction: number, isCompletion: true))
            }
        }
        return events.sorted { $0.index < $1.index }
    }
}
