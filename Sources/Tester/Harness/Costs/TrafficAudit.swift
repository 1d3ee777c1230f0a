import Engine

/// The roles of all messages between real nodes, and the habits that they are due to.
///
/// A simulated message declares its purpose. Here, the purpose follows from what the two nodes have
/// exchanged before. The audit keeps only the messages in flight, so it suits runs of any length.
struct TrafficAudit: Sendable {
    /// A sender and a receiver, each a node or a service.
    struct Link: Hashable, Sendable {
        let source: NodeID
        let destination: NodeID

        var reversed: Link { Link(source: destination, destination: source) }
    }

    /// A message as it is sent.
    struct Transfer: Sendable {
        let link: Link
        let heading: MessageHeading
        let values: [ValueID]
        let sentAt: Instant
    }

    /// The first arrivals of values at nodes.
    struct Deliveries: Sendable {
        var count = 0
        /// The number that came in a reply or in a whole set, and not in a push.
        var exchangedCount = 0
        var totalHops = 0
        var maxHops = 0
    }

    private struct InFlight: Sendable {
        let transfer: Transfer
        /// The index in `kinds`.
        let kind: Int
        /// The role on arrival, unless the message proves useful.
        let expectedRole: MessageRole
        let habits: [Habit]
        var role = MessageRole.undelivered
        var copyCount = 1
    }

    private struct Holder: Sendable {
        var values = ValueSet()
        /// The number of hops by which each value came, indexed by value; 0 at its origin.
        var hopCounts: [UInt8] = []
        /// The first value that the node has sent, and the time.
        var firstSent: (value: ValueID, at: Instant)?

        subscript(hopsOf value: ValueID) -> Int {
            get { value.index < hopCounts.count ? Int(hopCounts[value.index]) : 0 }
            set {
                hopCounts += repeatElement(0, count: max(0, value.index + 1 - hopCounts.count))
                hopCounts[value.index] = UInt8(clamping: newValue)
            }
        }
    }

    /// The time in which a node prints the messages of one round to all its peers.
    private static let burst = TimeSpan.milliseconds(20)

    /// The time until a reply can arrive.
    let roundTrip: TimeSpan
    private(set) var links: [Link: LinkHistory] = [:]
    private(set) var kinds: [KindHistory] = []
    private(set) var deliveries = Deliveries()
    /// The time at which a whole set was last sent; zero if never.
    private(set) var latestWholeSet = Instant.zero

    private var kindIndices: [MessageHeading.Kind: Int] = [:]
    private var holders: [Holder]
    private var inFlight: [Int: InFlight] = [:]
    /// The counts in which acknowledgements are still control messages without habits.
    private var roleCounts: [MessageRole: Int] = [:]
    private var habitCounts: [Habit: Int] = [:]

    init(_ plan: TestPlan) {
        roundTrip = plan.scenario.network.latency.mean * 2
        holders = Array(repeating: Holder(), count: plan.addresses.count)
    }

    // MARK: Results

    /// The number of messages with each role.
    var counts: [MessageRole: Int] {
        var counts = roleCounts
        for kind in kinds where kind.acknowledges {
            counts[.control, default: 0] -= kind.deliveredControlCount
            counts[.acknowledgement, default: 0] += kind.deliveredControlCount
        }
        return counts.filter { $0.value > 0 }
    }

    /// Returns the number of messages that are due to `habit`, without their acknowledgements.
    func ownCount(of habit: Habit) -> Int { habitCounts[habit] ?? 0 }

    /// Returns the number of messages that are due to `habit`, with their acknowledgements.
    func fullCount(of habit: Habit) -> Int {
        kinds.filter(\.acknowledges).reduce(ownCount(of: habit)) {
            $0 + ($1.answeredHabits[habit] ?? 0)
        }
    }

    // MARK: Nodes

    /// Records that a node holds a value that came from a client, or from its disk.
    mutating func give(_ value: ValueID, to node: NodeID) {
        _ = holders[node.index].values.insert(value)
    }

    mutating func kill(_ node: NodeID) { holders[node.index] = Holder() }

    // MARK: Sending

    mutating func send(_ transfer: Transfer, number: Int) {
        let kind = index(of: transfer.heading.kind)
        // Outside the dictionary, the history changes without being copied.
        var history = links.removeValue(forKey: transfer.link) ?? LinkHistory()
        defer { links[transfer.link] = history }

        if !transfer.values.allSatisfy(history.received.contains) {
            kinds[kind].spreadingKeys.formUnion(transfer.heading.keys)
        }
        let (role, habits) = classify(transfer, of: kinds[kind], after: &history)
        inFlight[number] = InFlight(
            transfer: transfer, kind: kind, expectedRole: role, habits: habits)
        roleCounts[.undelivered, default: 0] += 1
        for habit in habits { habitCounts[habit, default: 0] += 1 }

        guard role == .control else { return }
        kinds[kind].controlCount += 1
        guard let request = history.request(answeredBy: transfer.heading, at: transfer.sentAt)
        else { return }
        if request.habits.isEmpty {
            kinds[request.kind].replyCount += 1
        } else {
            kinds[kind].answerCount += 1
            for habit in request.habits { kinds[kind].answeredHabits[habit, default: 0] += 1 }
        }
    }

    private mutating func index(of kind: MessageHeading.Kind) -> Int {
        if let index = kindIndices[kind] { return index }
        kindIndices[kind] = kinds.count
        kinds.append(KindHistory(kind))
        return kinds.count - 1
    }

    private mutating func classify(
        _ transfer: Transfer, of kind: KindHistory, after history: inout LinkHistory
    ) -> (role: MessageRole, habits: [Habit]) {
        guard let first = transfer.values.first else {
            return kind.isBatch(transfer.heading)
                ? (.empty, [.sendingEmptyBatches]) : (.control, [])
        }
        guard kind.spreadsValues else { return (.control, []) }

        let sender = transfer.link.source.index
        if holders[sender].firstSent == nil { holders[sender].firstSent = (first, transfer.sentAt) }
        if isWholeSet(transfer) {
            latestWholeSet = transfer.sentAt
            return (.wholeSet, [.sendingWholeSets])
        }
        return history.push(transfer.values, at: transfer.sentAt, roundTrip: roundTrip)
    }

    private func isWholeSet(_ transfer: Transfer) -> Bool {
        guard transfer.values.count > 1 else { return false }
        let sender = holders[transfer.link.source.index]

        // A node's first batch has all its values too, but only a whole set repeats them.
        guard let first = sender.firstSent, transfer.sentAt - first.at > Self.burst,
            transfer.values.contains(first.value)
        else { return false }

        // The node may not have read its latest messages yet.
        return transfer.values.count * 4 >= sender.values.count * 3
    }

    // MARK: Arrival

    mutating func duplicate(_ number: Int) { inFlight[number]?.copyCount += 1 }

    mutating func drop(_ number: Int) {
        inFlight[number]?.copyCount -= 1
        if inFlight[number]?.copyCount == 0 { inFlight[number] = nil }
    }

    /// Records the arrival of a copy of a message, and returns the message's outcome; nil if no
    /// such message is in flight.
    @discardableResult
    mutating func deliver(_ number: Int, at now: Instant) -> MessageOutcome? {
        guard var message = inFlight.removeValue(forKey: number) else { return nil }
        let kind = message.kind
        let newCount = receive(message, at: now)
        if kinds[kind].isReply || message.expectedRole == .wholeSet {
            deliveries.exchangedCount += newCount
        }

        let role = newCount > 0 || message.role == .useful ? .useful : message.expectedRole
        for (role, change) in [(message.role, -1), (role, 1)] {
            roleCounts[role, default: 0] += change
            if role == .control { kinds[kind].deliveredControlCount += change }
        }

        message.role = role
        message.copyCount -= 1
        if message.copyCount > 0 { inFlight[number] = message }
        return role.outcome
    }

    /// Gives a message's values to its receiver, and returns the number of new values.
    private mutating func receive(_ message: InFlight, at now: Instant) -> Int {
        let link = message.transfer.link
        var history = links.removeValue(forKey: link.reversed) ?? LinkHistory()
        defer { links[link.reversed] = history }

        if !kinds[message.kind].isReply {
            let id = message.transfer.heading.id
            history.add(
                LinkHistory.Request(
                    id: id, kind: message.kind, arrivedAt: now, habits: message.habits))
        }

        let earlierCount = deliveries.count
        for value in message.transfer.values {
            _ = history.received.insert(value)
            guard holders[link.destination.index].values.insert(value) else { continue }
            _ = history.learned.insert(value)

            let hopCount = holders[link.source.index][hopsOf: value] + 1
            holders[link.destination.index][hopsOf: value] = hopCount
            deliveries.count += 1
            deliveries.totalHops += hopCount
            deliveries.maxHops = max(deliveries.maxHops, hopCount)
        }
        return deliveries.count - earlierCount
    }
}
