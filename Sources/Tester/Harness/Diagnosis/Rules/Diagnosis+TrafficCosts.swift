import Engine
import Maelstrom
import Text

/// Describes what it costs the nodes to spread *values*: the numbers that clients broadcast, or add
/// to a set. `peerMessages` are the messages from node to node.
extension Diagnosis {
    /// Returns a breakdown of the messages and the latency per value.
    ///
    ///     the messages between nodes are 100 % gossip, over 24 links; a message with values has
    ///     34.8 of them; a value takes up to 2 hops, and waits a median of 1116 ms before each
    func observationOfCosts() -> Observation? {
        guard !peerMessages.isEmpty else { return nil }

        let countsByType = Dictionary(grouping: peerMessages, by: \.type.displayedTypeName)
            .mapValues(\.count)
        let mostFrequentFirst = countsByType.sorted { ($0.value, $0.key) > ($1.value, $1.key) }
        let shares = mostFrequentFirst.map { type, count in
            "\(100 * count / peerMessages.count) % \(type)"
        }
        let undirectedLinks = Set(peerMessages.map { Set([$0.source, $0.destination]) })

        var text = "the messages between nodes are \(shares.listed(atMost: 3, separator: ", "))"
        text += ", over \(undirectedLinks.count.withNoun("link"))"

        // The flow is a guess at which messages carry which values. It is trusted only if it
        // accounts for every value that a client has read.
        if let flow = valueFlow, flow.explainsAllReads { text += "; \(spread(in: flow))" }
        return Observation(.traffic, at: trafficLog.timing.end, text)
    }

    /// Returns the batch size, the hops and the waits of values, as a clause.
    private func spread(in flow: ValueFlow) -> String {
        // A carrier is a message with values.
        let arrived = flow.carriers.filter { $0.message.arrivalOrder != nil }
        let copyCount = arrived.reduce(0) { $0 + $1.values.count }
        let batchSize = Double(copyCount) / Double(max(1, arrived.count))

        // A delivery is the first arrival of a value at a node. Its `lastWait` is the time for
        // which the previous node held the value before sending it on.
        let deliveries = flow.deliveries
        let maxHops = deliveries.map(\.path.hopCount).max() ?? 0
        let medianWait = deliveries.map(\.lastWait).median ?? .zero

        return "a message with values has \(batchSize.fixed(1)) of them; "
            + "a value takes up to \(maxHops.withNoun("hop")), and "
            + "waits a median of \(medianWait.millisecondsText) before each"
    }
}
