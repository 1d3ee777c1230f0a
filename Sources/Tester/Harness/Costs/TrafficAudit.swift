import Engine

/// The roles of all messages between real nodes, and the habits that they are due to.
///
/// A simulated message declares its purpose. Here, the purpose follows from what the two nodes have
/// exchanged before. The audit keeps only the messages in flight, so it suits runs of any length.
/// It runs during the test, because the costliest nodes send more messages than the diagnosis can
/// keep.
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
        var unpushedCount = 0
        var totalHops = 0
        var maxHops = 0
        /// The time that the values had spent at their last senders.
        var totalWait = TimeSpan.zero
        /// The longest time from a value's origin to a node.
        var maxLatency = TimeSpan.zero
    }

    private struct InFlight: Sendable {
        let transfer: Transfer
        /// The index in `kinds`.
        let kind: Int
        /// The role on arrival, unless the message proves useful.
        let expectedRole: MessageRole
        let habit: Habit?
        var role = MessageRole.undelivered
        var copyCount = 1
    }

    /// The way by which a node has got a value.
    private struct Arrival: Sendable {
        var hopCount = 0
        /// The times at which the value's origin and this node got it.
        var start = Instant.zero
        var end = Instant.zero
    }

    private struct Holder: Sendable {
        var values = ValueSet()
        private var arrivals: [Arrival] = []
        /// The first value that the node has sent, and the time.
        var firstSent: (value: ValueID, at: Instant)?
        /// The times at which clients gave the node its own values.
        var requestTimes: [Instant] = []

        subscript(value: ValueID) -> Arrival {
            get { value.index < arrivals.count ? arrivals[value.index] : Arrival() }
            set {
                arrivals += repeatElement(
                    Arrival(), count: max(0, value.index + 1 - arrivals.count))
                arrivals[value.index] = newValue
            }
        }
    }

    /// The time in which a node prints the messages of one round to all its peers.
    private static let burst = TimeSpan.milliseconds(20)

    private(set) var links: [Link: LinkHistory] = [:]
    private(set) var kinds: [MessageKindUsage] = []
    private(set) var deliveries = Deliveries()
    /// The time at which a whole set was last sent; zero if never.
    private(set) var latestWholeSetTime = Instant.zero
    /// The number of messages, other than replies, since the clients stopped.
    private(set) var idleRequestCount = 0

    private let endOfOperations: Instant
    private var kindIndices: [MessageHeading.Kind: Int] = [:]
    private var holders: [Holder]
    private var inFlight: [Int: InFlight] = [:]
    /// The counts in which acknowledgements are still control messages without habits.
    private var roleCounts: [MessageRole: Int] = [:]
    private var habitCounts: [Habit: Int] = [:]

    init(_ plan: TestPlan) {
        endOfOperations = plan.scenario.workload.timeLimit.map { .zero + $0 } ?? .distantFuture
        holders = Array(repeating: Holder(), count: plan.addresses.count)
    }

    // MARK: Results

    /// The number of messages with each role.
    var countsByRole: [MessageRole: Int] {
        var counts = roleCounts
        for kind in kinds where kind.isAcknowledgement {
            counts[.control, default: 0] -= kind.deliveredControlCount
            counts[.acknowledgement, default: 0] += kind.deliveredControlCount
        }
        return counts.filter { $0.value > 0 }
    }

    /// Returns the number of messages that are due to `habit`, without their acknowledgements.
    func directMessageCount(of habit: Habit) -> Int { habitCounts[habit] ?? 0 }

    /// Returns the messages that `habit` causes each time: 2 if all are acknowledged, 1 if none is.
    func messagesPerExchange(of habit: Habit) -> Double {
        let answerCount = kinds.filter(\.isAcknowledgement).reduce(0) {
            $0 + ($1.answerCountsByHabit[habit] ?? 0)
        }
        return 1 + Double(answerCount) / Double(max(1, directMessageCount(of: habit)))
    }

    /// The number of messages other than pushes, empty batches, whole sets and their
    /// acknowledgements.
    var otherMessageCount: Int {
        let controlCount = kinds.filter { !$0.isAcknowledgement }.reduce(0) {
            $0 + $1.controlCount + $1.replyCount
        }
        return controlCount + directMessageCount(of: .replyingWithValues)
            + (roleCounts[.error] ?? 0)
    }

    /// Returns the expected number of batches per value, if each node sent only its own values.
    func batchesPerOwnValue(every interval: TimeSpan) -> Double {
        // A value starts a new batch if the timer has fired since the previous value.
        let chances: [Double] = holders.map(\.requestTimes).filter { !$0.isEmpty }.flatMap {
            times in
            let gaps = zip(times.dropFirst(), times).map { ($0 - $1).inSeconds }
            return [1] + gaps.map { min(1, $0 / interval.inSeconds) }
        }
        return chances.reduce(0, +) / Double(max(1, chances.count))
    }

    // MARK: Nodes

    /// Records that a node holds a value that came from a client, or from its disk.
    mutating func recordLocalValue(_ value: ValueID, to node: NodeID, at now: Instant) {
        guard holders[node.index].values.insert(value) else { return }
        holders[node.index][value] = Arrival(start: now, end: now)
        holders[node.index].requestTimes.append(now)
    }

    mutating func recordCrash(_ node: NodeID) { holders[node.index] = Holder() }

    // MARK: Sending

    mutating func recordSend(_ transfer: Transfer, number: Int) {
        let kind = index(of: transfer.heading.kind)
        // Outside the dictionary, the history changes without being copied.
        var history = links.removeValue(forKey: transfer.link) ?? LinkHistory()
        defer { links[transfer.link] = history }

        if !transfer.values.allSatisfy(history.receivedValues.contains) {
            kinds[kind].spreadingKeys.formUnion(transfer.heading.keys)
        }
        if !kinds[kind].isReply {
            history.requestCount += 1
            if transfer.sentAt > endOfOperations { idleRequestCount += 1 }
        }

        let (role, habit) = classify(transfer, of: kinds[kind], after: &history)
        inFlight[number] = InFlight(
            transfer: transfer, kind: kind, expectedRole: role, habit: habit)
        roleCounts[.undelivered, default: 0] += 1
        if let habit { habitCounts[habit, default: 0] += 1 }

        guard role == .control else { return }
        kinds[kind].controlCount += 1
        guard let request = history.request(answeredBy: transfer.heading, at: transfer.sentAt)
        else { return }
        if let habit = request.habit {
            kinds[kind].answerCount += 1
            kinds[kind].answerCountsByHabit[habit, default: 0] += 1
        } else {
            kinds[request.kindIndex].replyCount += 1
        }
    }

    private mutating func index(of kind: MessageHeading.Kind) -> Int {
        if let index = kindIndices[kind] { return index }
        kindIndices[kind] = kinds.count
        kinds.append(MessageKindUsage(kind))
        return kinds.count - 1
    }

    private mutating func classify(
        _ transfer: Transfer, of kind: MessageKindUsage, after history: inout LinkHistory
    ) -> (role: MessageRole, habit: Habit?) {
        guard !kind.isError else { return (.error, nil) }
        guard let first = transfer.values.first else {
            return kind.isBatch(transfer.heading) ? (.empty, .sendingEmptyBatches) : (.control, nil)
        }

        // An acknowledgement may list the values that it confirms, or all values of its sender.
        let answersPush =
            kind.isReply
            && history.request(answeredBy: transfer.heading, at: transfer.sentAt)?.habit == .pushing
        guard kind.spreadsValues, !answersPush else { return (.control, nil) }

        let sender = transfer.link.source.index
        if holders[sender].firstSent == nil { holders[sender].firstSent = (first, transfer.sentAt) }
        let isWholeSet = isWholeSet(transfer)
        if kind.isReply {
            return (
                isWholeSet ? .wholeSet : history.recordReply(transfer.values), .replyingWithValues
            )
        }
        guard isWholeSet else { return (history.recordPush(transfer.values), .pushing) }

        latestWholeSetTime = transfer.sentAt
        history.wholeSetCount += 1
        return (.wholeSet, .sendingWholeSets)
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

    mutating func recordDuplicate(_ number: Int) { inFlight[number]?.copyCount += 1 }

    mutating func recordDrop(_ number: Int) {
        inFlight[number]?.copyCount -= 1
        if inFlight[number]?.copyCount == 0 { inFlight[number] = nil }
    }

    /// Records the arrival of a copy of a message, and returns the message's outcome; nil if no
    /// such message is in flight.
    @discardableResult
    mutating func recordDelivery(_ number: Int, at now: Instant) -> MessageOutcome? {
        guard var message = inFlight.removeValue(forKey: number) else { return nil }
        let kind = message.kind
        let newCount = receive(message, at: now)
        if kinds[kind].isReply || message.expectedRole == .wholeSet {
            deliveries.unpushedCount += newCount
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
                    id: id, kindIndex: message.kind, arrivedAt: now, habit: message.habit))
        }

        let earlierCount = deliveries.count
        for value in message.transfer.values {
            _ = history.receivedValues.insert(value)
            guard holders[link.destination.index].values.insert(value) else { continue }
            _ = history.learnedValues.insert(value)

            let previous = holders[link.source.index][value]
            let hopCount = previous.hopCount + 1
            holders[link.destination.index][value] = Arrival(
                hopCount: hopCount, start: previous.start, end: now)

            deliveries.count += 1
            deliveries.totalHops += hopCount
            deliveries.maxHops = max(deliveries.maxHops, hopCount)
            deliveries.totalWait = deliveries.totalWait + (message.transfer.sentAt - previous.end)
            deliveries.maxLatency = max(deliveries.maxLatency, now - previous.start)
        }
        return deliveries.count - earlierCount
    }
}
