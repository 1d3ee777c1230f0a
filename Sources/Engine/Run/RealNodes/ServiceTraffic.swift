/// The messages between real nodes and the services that they call.
struct ServiceTraffic: Sendable {
    /// The services that have been called, by ascending number, each with the nodes that use it.
    private(set) var usedServices: [UsedService] = []
    /// The messages in flight, by their numbers.
    private var inFlight: [Int: Message] = [:]
    private var arrivals = RecentArrivals()

    mutating func recordSending(of message: Message) {
        inFlight[message.number] = message

        // Services have the numbers after those of the nodes.
        let service = max(message.source, message.destination)
        let node = min(message.source, message.destination)

        let index = usedServices.firstIndex { $0.service >= service } ?? usedServices.count
        if index == usedServices.count || usedServices[index].service != service {
            usedServices.insert(UsedService(service, users: NodeSet()), at: index)
        }
        usedServices[index].users.insert(node)
    }

    /// Records that a message arrived at `instant`; ignored if it was not in flight.
    mutating func recordArrival(of message: Message, at instant: Instant) {
        guard inFlight.removeValue(forKey: message.number) != nil else { return }
        arrivals.add(message, at: instant)
    }

    /// Records that a message was lost; ignored if it was not in flight to or from a service.
    mutating func recordLoss(of message: Message) { inFlight[message.number] = nil }

    /// Returns the oldest messages in flight, followed by the messages that have just arrived.
    /// `due` estimates when a message arrives; an overdue message is shown as arriving `now`.
    func messages(at now: Instant, due: (Message) -> Instant) -> [InFlightMessage] {
        let moving = inFlight.values.sorted { $0.number < $1.number }
            .prefix(ClusterSnapshot.mostMessages)
            .map { InFlightMessage($0, role: .useful, arrivesAt: max(now, due($0))) }
        return moving + arrivals.messages
    }
}
