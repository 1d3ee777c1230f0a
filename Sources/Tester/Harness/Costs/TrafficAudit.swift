import Engine

/// The roles of all messages between real nodes, and the habits that they are due to.
///
/// A `MessageRole` says what a message achieved, and a `SendingHabit` what its sender was doing. A
/// message gets its habit and an expected role when it is sent, and counts as undelivered. On
/// arrival it takes the expected role, unless it brings a new value and so is useful. The messages
/// are:
///
///     push              values that the sender passes on unasked
///     whole set         most of the sender's values, repeated
///     reply             an answer, with or without values; any other message is a *request*
///     empty batch       an empty list of values: `{"type":"gossip","messages":[]}`
///     control message   no values to pass on, as in a heartbeat or an acknowledgement
///
/// A real message does not declare its purpose, so the purpose is inferred from what the two nodes
/// have exchanged before. The audit runs during the test, because the costliest nodes send too many
/// messages to keep for later. It keeps only those in flight, and each link's latest requests.
struct TrafficAudit: Sendable {
    /// A sender and a receiver, each a node or a service.
    struct Link: Hashable, Sendable {
        let source: NodeID
        let destination: NodeID

        var reversed: Link { Link(source: destination, destination: source) }
    }

    struct Transfer: Sendable {
        let link: Link
        let heading: MessageHeading
        let values: [ValueID]
        let sentAt: Instant
    }

    /// Totals over all cases in which a message brought a value to a node that lacked it.
    struct Deliveries: Sendable {
        var count = 0
        /// The number that came in a reply or in a whole set, and not in a push.
        var unpushedCount = 0
        var totalHops = 0
        var maxHops = 0
        /// The time from the arrival of a value at the sender until it was sent on, summed.
        var totalWait = TimeSpan.zero
        /// The longest time from a value's origin to another node.
        var maxLatency = TimeSpan.zero
    }

    private struct InFlight: Sendable {
        let transfer: Transfer
        /// The index of the message's type, such as `gossip`, in `kinds`.
        let kindIndex: Int
        /// The role on arrival, unless the message proves useful.
        let expectedRole: MessageRole
        let habit: SendingHabit?
        var role = MessageRole.undelivered
        /// The number of copies that are still in flight. The network may duplicate a message.
        var copyCount = 1
    }

    /// The way by which a node has got a value.
    private struct Arrival: Sendable {
        var hopCount = 0
        var originTime = Instant.zero
        var time = Instant.zero
    }

    /// The values of one node or service, since its latest crash.
    private struct Holder: Sendable {
        var values = ValueSet()
        /// Indexed by value. It grows on demand, and a value without an entry reads as all zeros.
        private var arrivals: [Arrival] = []
        /// The first value that the node has sent, and the time.
        var firstSent: (value: ValueID, at: Instant)?
        /// The times at which clients gave the node a value, or the node read one from its disk.
        var requestTimes: [Instant] = []

        subscript(arrivalOf value: ValueID) -> Arrival {
            get { value.index < arrivals.count ? arrivals[value.index] : Arrival() }
            set {
                let missingCount = max(0, value.index + 1 - arrivals.count)
                arrivals += repeatElement(Arrival(), count: missingCount)
                arrivals[value.index] = newValue
            }
        }
    }

    /// The time in which a node prints the messages of one round to all its peers.
    private static let burstDuration = TimeSpan.milliseconds(20)

    /// The history of each link, as its `source` sees it. The history of n1 → n2 has what n1 has
    /// sent to n2, and also the values and requests that n1 has received from n2.
    private(set) var links: [Link: LinkHistory] = [:]
    private(set) var kinds: [MessageKindUsage] = []
    private(set) var deliveries = Deliveries()
    /// The time at which a whole set was last sent; zero if never.
    private(set) var latestWholeSetTime = Instant.zero
    /// The number of requests sent after `endOfOperations`.
    private(set) var requestCountInRecovery = 0

    /// The time at which the clients stop, and the nodes' time for recovery begins.
    private let endOfOperations: Instant
    private var kindIndices: [MessageHeading.Kind: Int] = [:]
    /// The nodes and the services, such as the store `lin-kv`, by the index of their IDs.
    private var holders: [Holder]
    private var inFlight: [Int: InFlight] = [:]
    /// The messages by role, with the acknowledgements still counted as `control`.
    private var roleCounts: [MessageRole: Int] = [:]
    /// The messages by habit. Acknowledgements have no habit.
    private var habitCounts: [SendingHabit: Int] = [:]

    init(_ plan: TestPlan) {
        endOfOperations = plan.scenario.workload.timeLimit.map { .zero + $0 } ?? .distantFuture
        holders = Array(repeating: Holder(), count: plan.addresses.count)
    }

    // MARK: Results

    var countsByRole: [MessageRole: Int] {
        // Acknowledgements are separated only now, because that needs all evidence on their kind.
        var counts = roleCounts
        for kind in kinds where kind.isAcknowledgement {
            counts[.control, default: 0] -= kind.deliveredControlCount
            counts[.acknowledgement, default: 0] += kind.deliveredControlCount
        }
        return counts.filter { $0.value > 0 }
    }

    /// Returns the number of messages that are due to `habit`, without their acknowledgements.
    func directMessageCount(of habit: SendingHabit) -> Int { habitCounts[habit] ?? 0 }

    /// Returns the mean cost of one message of `habit` with its acknowledgements: 2 messages if
    /// each is acknowledged once, and 1 if none is.
    func messagesPerExchange(of habit: SendingHabit) -> Double {
        var acknowledgementCount = 0
        for kind in kinds where kind.isAcknowledgement {
            acknowledgementCount += kind.answerCountsByHabit[habit] ?? 0
        }
        return 1 + Double(acknowledgementCount) / Double(max(1, directMessageCount(of: habit)))
    }

    /// The number of messages other than pushes, empty batches, whole sets and their
    /// acknowledgements. That leaves replies with values, errors, and control messages such as
    /// `ping` with the `pong` in reply.
    var otherMessageCount: Int {
        var count = directMessageCount(of: .replyingWithValues) + (roleCounts[.error] ?? 0)
        for kind in kinds where !kind.isAcknowledgement {
            count += kind.controlCount + kind.controlReplyCount
        }
        return count
    }

    /// Returns the expected number of batches per value, if each node sent only the values from its
    /// own clients, on a timer with this `interval`.
    func batchesPerOwnValue(every interval: TimeSpan) -> Double {
        var expectedBatchCount = 0.0
        var valueCount = 0
        for holder in holders where !holder.requestTimes.isEmpty {
            let times = holder.requestTimes
            valueCount += times.count

            // The first value starts a batch. A later value does if the timer has fired since the
            // previous value: with a timer of 100 ms, the chance after 25 ms is a quarter.
            expectedBatchCount += 1
            for (previous, time) in zip(times, times.dropFirst()) {
                let chanceOfNewBatch = min(1, (time - previous).inSeconds / interval.inSeconds)
                expectedBatchCount += chanceOfNewBatch
            }
        }
        return expectedBatchCount / Double(max(1, valueCount))
    }

    // MARK: Nodes

    /// Records that a node holds a value that came from a client, or from its disk.
    mutating func recordLocalValue(_ value: ValueID, to node: NodeID, at now: Instant) {
        guard holders[node.index].values.insert(value) else { return }
        holders[node.index][arrivalOf: value] = Arrival(originTime: now, time: now)
        holders[node.index].requestTimes.append(now)
    }

    mutating func recordCrash(_ node: NodeID) { holders[node.index] = Holder() }

    // MARK: Sending

    mutating func recordSend(_ transfer: Transfer, number: Int) {
        let kindIndex = index(of: transfer.heading.kind)
        // Outside the dictionary, the history changes without being copied.
        var history = links.removeValue(forKey: transfer.link) ?? LinkHistory()
        defer { links[transfer.link] = history }

        // A message that only lists values from its receiver may just acknowledge them.
        let isSpreading = !transfer.values.allSatisfy(history.receivedValues.contains)
        if isSpreading {
            kinds[kindIndex].keysOfSpreadingMessages.formUnion(transfer.heading.memberKeys)
        }

        if !kinds[kindIndex].isReply {
            history.requestCount += 1
            if transfer.sentAt > endOfOperations { requestCountInRecovery += 1 }
        }

        let (role, habit) = classify(transfer, of: kinds[kindIndex], after: &history)
        inFlight[number] = InFlight(
            transfer: transfer, kindIndex: kindIndex, expectedRole: role, habit: habit)
        roleCounts[.undelivered, default: 0] += 1
        if let habit { habitCounts[habit, default: 0] += 1 }

        if role == .control {
            let request = history.request(answeredBy: transfer.heading, at: transfer.sentAt)
            countControlMessage(ofKindAt: kindIndex, answering: request)
        }
    }

    private mutating func index(of kind: MessageHeading.Kind) -> Int {
        if let index = kindIndices[kind] { return index }

        kindIndices[kind] = kinds.count
        kinds.append(MessageKindUsage(kind))
        return kinds.count - 1
    }

    /// Collects the evidence on whether the control messages of a kind are acknowledgements.
    /// `request` is the message that this control message answers; nil if none is known.
    ///
    ///     gossip, then gossip_ok    an *answer*, counted for the kind `gossip_ok`
    ///     ping, then pong           a *control reply*, counted for the kind `ping`
    private mutating func countControlMessage(
        ofKindAt kindIndex: Int, answering request: LinkHistory.Request?
    ) {
        kinds[kindIndex].controlCount += 1
        guard let request else { return }

        if let habit = request.habit {
            kinds[kindIndex].answerCount += 1
            kinds[kindIndex].answerCountsByHabit[habit, default: 0] += 1
        } else {
            kinds[request.kindIndex].controlReplyCount += 1
        }
    }

    /// Returns a message's expected role and habit, and updates `history`. The first match decides:
    ///
    /// 1. An error.
    /// 2. No values: an empty batch, or a control message.
    /// 3. Values that are only acknowledged: a control message.
    /// 4. A reply with values.
    /// 5. A whole set.
    /// 6. A push.
    private mutating func classify(
        _ transfer: Transfer, of kind: MessageKindUsage, after history: inout LinkHistory
    ) -> (role: MessageRole, habit: SendingHabit?) {
        if kind.isError { return (.error, nil) }

        guard let firstValue = transfer.values.first else {
            if kind.isEmptyBatch(transfer.heading) { return (.empty, .sendingEmptyBatches) }
            return (.control, nil)
        }

        // An acknowledgement may list the values that it confirms, or all values of its sender. So
        // values are ignored in the reply to a push, and in a kind that has never spread a value.
        let answersPush =
            kind.isReply
            && history.request(answeredBy: transfer.heading, at: transfer.sentAt)?.habit == .pushing
        let onlyAcknowledges = answersPush || !kind.spreadsValues
        if onlyAcknowledges { return (.control, nil) }

        let sender = transfer.link.source.index
        if holders[sender].firstSent == nil {
            holders[sender].firstSent = (value: firstValue, at: transfer.sentAt)
        }
        let isWholeSet = isWholeSet(transfer)

        if kind.isReply {
            let role = isWholeSet ? .wholeSet : history.recordReply(transfer.values)
            return (role, .replyingWithValues)
        }
        if isWholeSet {
            latestWholeSetTime = transfer.sentAt
            history.wholeSetCount += 1
            return (.wholeSet, .sendingWholeSets)
        }
        return (history.recordPush(transfer.values), .pushing)
    }

    /// Returns true if a message has several values, repeats the first value that its sender has
    /// sent, and has at least three quarters as many values as the sender holds.
    private func isWholeSet(_ transfer: Transfer) -> Bool {
        guard transfer.values.count > 1 else { return false }
        let sender = holders[transfer.link.source.index]

        // A node's first round of pushes has all its values too. Only a later repeat counts.
        guard let first = sender.firstSent, transfer.sentAt - first.at > Self.burstDuration,
            transfer.values.contains(first.value)
        else { return false }

        // Some values may be missing, because the node may not have read its latest messages yet.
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

        let newValueCount = receive(message, at: now)
        if kinds[message.kindIndex].isReply || message.expectedRole == .wholeSet {
            deliveries.unpushedCount += newValueCount
        }

        // A message counts once, however many copies arrive, and is useful if any copy was.
        let isUseful = newValueCount > 0 || message.role == .useful
        let role = isUseful ? .useful : message.expectedRole

        addToCount(-1, of: message.role, kindIndex: message.kindIndex)
        addToCount(1, of: role, kindIndex: message.kindIndex)

        message.role = role
        message.copyCount -= 1
        if message.copyCount > 0 { inFlight[number] = message }
        return role.outcome
    }

    private mutating func addToCount(_ change: Int, of role: MessageRole, kindIndex: Int) {
        roleCounts[role, default: 0] += change
        if role == .control { kinds[kindIndex].deliveredControlCount += change }
    }

    /// Gives a message's values to its receiver, and returns the number of new values.
    private mutating func receive(_ message: InFlight, at now: Instant) -> Int {
        let link = message.transfer.link
        // The receiver's history of the exchange is that of the link from it back to the sender.
        var history = links.removeValue(forKey: link.reversed) ?? LinkHistory()
        defer { links[link.reversed] = history }

        if !kinds[message.kindIndex].isReply {
            let request = LinkHistory.Request(
                id: message.transfer.heading.id, kindIndex: message.kindIndex, arrivedAt: now,
                habit: message.habit)
            history.add(request)
        }

        var newValueCount = 0
        for value in message.transfer.values {
            _ = history.receivedValues.insert(value)
            let isNew = holders[link.destination.index].values.insert(value)
            guard isNew else { continue }

            _ = history.learnedValues.insert(value)
            recordFirstArrival(of: value, over: link, sentAt: message.transfer.sentAt, at: now)
            newValueCount += 1
        }
        return newValueCount
    }

    /// Extends the path of a value by one hop, and adds that path to `deliveries`.
    private mutating func recordFirstArrival(
        of value: ValueID, over link: Link, sentAt: Instant, at now: Instant
    ) {
        let atSender = holders[link.source.index][arrivalOf: value]
        let hopCount = atSender.hopCount + 1
        holders[link.destination.index][arrivalOf: value] = Arrival(
            hopCount: hopCount, originTime: atSender.originTime, time: now)

        deliveries.count += 1
        deliveries.totalHops += hopCount
        deliveries.maxHops = max(deliveries.maxHops, hopCount)
        deliveries.totalWait = deliveries.totalWait + (sentAt - atSender.time)
        deliveries.maxLatency = max(deliveries.maxLatency, now - atSender.originTime)
    }
}
