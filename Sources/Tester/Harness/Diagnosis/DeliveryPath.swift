import Engine
import Text

/// The way by which a value first reached a node.
struct DeliveryPath: Hashable, Sendable {
    var hopCount = 0
    /// The total time between its arrival at a node and its departure.
    var wait = TimeSpan.zero

    /// Returns the path in words. A wait that is small beside the hops is left out.
    func text(withHopsOf latency: TimeSpan) -> String {
        let hops = "\(hopCount.withNoun("hop")) of \(latency.spaced)"
        guard wait * 10 > latency * Int64(hopCount) else { return hops }
        return "\(hops), and waited \(wait.millisecondsText) at nodes"
    }
}

extension ValueFlow {
    /// The first arrival of a value at a node other than its origin.
    struct Delivery {
        var path = DeliveryPath()
        /// The wait before the last hop.
        var lastWait = TimeSpan.zero
        let start: Instant
        var end: Instant
    }

    /// All deliveries, in their order. O(carried values).
    var deliveries: [Delivery] {
        var known: [String: ValueSet] = [:]
        var firstArrivals: [String: [ValueID: Delivery]] = [:]
        for (value, request) in additions {
            _ = known[request.destination, default: ValueSet()].insert(value)
            firstArrivals[request.destination, default: [:]][value] = Delivery(
                start: request.sentAt, end: request.sentAt)
        }
        let arrived = carriers.filter { $0.message.arrivalOrder != nil }
        var deliveries: [Delivery] = []
        for carrier in arrived.sorted(by: {
            $0.message.arrivalOrder ?? 0 < $1.message.arrivalOrder ?? 0
        }) {
            let message = carrier.message
            for value in carrier.values.subtracting(known[message.destination] ?? ValueSet()) {
                guard var delivery = firstArrivals[message.sender]?[value] else { continue }
                delivery.lastWait = message.sentAt - delivery.end
                delivery.end = message.time
                delivery.path.hopCount += 1
                delivery.path.wait = delivery.path.wait + delivery.lastWait
                _ = known[message.destination, default: ValueSet()].insert(value)
                firstArrivals[message.destination, default: [:]][value] = delivery
                deliveries.append(delivery)
            }
        }
        return deliveries
    }

    /// The path of the slowest delivery; nil unless the messages explain all values.
    var slowestPath: DeliveryPath? {
        explainsAllReads ? deliveries.max { $0.end - $0.start < $1.end - $1.start }?.path : nil
    }
}
