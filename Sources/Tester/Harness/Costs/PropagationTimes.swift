import Engine
import Maelstrom
import Text

/// The times that values took from their first node to their last. Unlike stable latencies, they do
/// not depend on when clients read.
package struct PropagationTimes: Hashable, Sendable {
    /// The number of values that messages have brought to all nodes; at least 1.
    package let valueCount: Int
    /// The times in milliseconds, one for each of `Quantiles.shares`.
    package let milliseconds: [Int]

    /// Follows the values through a run.
    struct Stopwatch: Sendable {
        private let nodeCount: Int
        /// The values that have not reached all nodes, with the time at which each was accepted.
        private var spreading: [ValueID: (start: Instant, nodes: NodeSet)] = [:]
        private var acceptedValues = ValueSet()
        private var milliseconds: [Int] = []

        init(nodeCount: Int) { self.nodeCount = nodeCount }

        /// Records that a node has a value without a message. Only the first node counts: any other
        /// node has got the value at an unknown time.
        mutating func recordLocalValue(_ value: ValueID, at node: NodeID, time: Instant) {
            if acceptedValues.insert(value) { spreading[value] = (time, NodeSet([node])) }
        }

        /// Records that a message has brought a value to a node or a service.
        mutating func recordDelivery(of value: ValueID, to node: NodeID, time: Instant) {
            guard node.index < nodeCount else { return }
            spreading[value]?.nodes.insert(node)
            guard let spread = spreading[value], spread.nodes.count == nodeCount else { return }

            spreading[value] = nil
            milliseconds.append(Int((time - spread.start).inMilliseconds.rounded()))
        }

        /// Nil if no value has reached all nodes.
        var times: PropagationTimes? {
            guard !milliseconds.isEmpty else { return nil }
            let quantiles = Quantiles(sorted: milliseconds.sorted()).entries.map(\.value)
            return PropagationTimes(valueCount: milliseconds.count, milliseconds: quantiles)
        }
    }
}

/// The times as the member `propagation` of the results, and of the last line of a log.
extension PropagationTimes {
    private static var keys: [String] { Quantiles<Int>.shares.map(\.compactText) }

    var json: JSONValue {
        let latencies = zip(Self.keys, milliseconds).map { ($0, JSONValue($1)) }
        return [
            "complete-count": JSONValue(valueCount), "latencies": JSONValue(members: latencies),
        ]
    }

    /// Reads `{"complete-count":9,"latencies":{"0":100,"0.5":200,…}}`; nil if a part is missing.
    init?(_ json: JSONValue?) {
        let times = Self.keys.compactMap { json?.value(at: "latencies", $0)?.integer }
        guard let count = json?.value(at: "complete-count")?.integer, times.count == Self.keys.count
        else { return nil }
        self.init(valueCount: count, milliseconds: times)
    }
}
