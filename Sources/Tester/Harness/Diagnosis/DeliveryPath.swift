import Engine
import Text

/// The way by which a value first reached a node, which explains why it took so long.
///
/// A value that goes from n0 through n1 to n2 takes two hops. It also *waits* at n0 and at n1 until
/// they send it on, such as in their next batch.
struct DeliveryPath: Hashable, Sendable {
    var hopCount = 0
    /// The time between the value's arrival at a node and its departure, summed over the path.
    var wait = TimeSpan.zero

    /// Returns the path in words, such as `2 hops of 100 ms, and waited 450 ms at nodes`. A wait of
    /// at most a tenth of the time for the hops is left out.
    func text(withHopsOf latency: TimeSpan) -> String {
        let hops = "\(hopCount.withNoun("hop")) of \(latency.spaced)"
        guard wait * 10 > latency * Int64(hopCount) else { return hops }
        return "\(hops), and waited \(wait.millisecondsText) at nodes"
    }
}

/// The paths of the values in one run.
extension ValueFlow {
    /// The first arrival of a value at a node other than its origin.
    struct Delivery {
        var path = DeliveryPath()
        /// The wait before the last hop.
        var lastWait = TimeSpan.zero
        /// The time at which a client added the value.
        let start: Instant
        var end: Instant

        fileprivate var duration: TimeSpan { end - start }

        fileprivate mutating func addHop(_ message: Message) {
            lastWait = message.sentAt - end
            end = message.time  // The time of its arrival.
            path.hopCount += 1
            path.wait = path.wait + lastWait
        }
    }

    /// All deliveries, in the order of their arrival.
    var deliveries: [Delivery] {
        // The values that each node has, and how it first got each of them.
        var known: [String: ValueSet] = [:]
        var firstArrivals: [String: [ValueID: Delivery]] = [:]

        // A value starts at its origin, with a path of no hops.
        for (value, request) in additions {
            _ = known[request.destination, default: ValueSet()].insert(value)
            firstArrivals[request.destination, default: [:]][value] = Delivery(
                start: request.sentAt, end: request.sentAt)
        }

        // A message extends the sender's path of each value that is new to the receiver.
        let arrivedCarriers = carriers.filter { $0.message.arrivalOrder != nil }
            .sorted { ($0.message.arrivalOrder ?? 0) < ($1.message.arrivalOrder ?? 0) }
        var deliveries: [Delivery] = []
        for carrier in arrivedCarriers {
            let message = carrier.message
            let newValues = carrier.values.subtracting(known[message.destination] ?? ValueSet())
            for value in newValues {
                guard var delivery = firstArrivals[message.sender]?[value] else { continue }
                delivery.addHop(message)

                _ = known[message.destination, default: ValueSet()].insert(value)
                firstArrivals[message.destination, default: [:]][value] = delivery
                deliveries.append(delivery)
            }
        }
        return deliveries
    }

    /// The path of the slowest delivery; nil unless the carriers account for every value that a
    /// client has read.
    var slowestPath: DeliveryPath? {
        guard explainsAllReads else { return nil }
        return deliveries.max { $0.duration < $1.duration }?.path
    }
}
