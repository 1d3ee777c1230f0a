import Engine
import Text

/// Finds two habits of nodes that are harmless in a small cluster, and ruinous in a large one:
/// forwarding values that they already know, and waiting for their neighbours' replies.
///
/// Both rules ask what has *prompted* a message: which other message reached its sender just
/// before. Overloaded nodes react late, and get a message at any moment, so the rules read only the
/// opening of a run.
struct ForwardingHabits {
    private typealias Message = TrafficLog.Message

    private struct Place: Hashable {
        let node: String
        let value: ValueID
    }

    /// The first time that a node sent a value over some link again.
    private struct Repeat {
        let place: Place
        let original: Message
        let message: Message
        /// The copy of the value that has prompted the repeat; nil if none has.
        let copy: Message?

        var delay: TimeSpan { message.sentAt - original.sentAt }
    }

    /// The number of repeats that are examined, the earliest of the run.
    private static let sampleSize = 80
    /// The fewest cases that show a habit.
    private static let minCaseCount = 3

    private let log: TrafficLog
    private let flow: ValueFlow
    /// The requests with a single value that each node sent to other nodes, in order.
    private var forwards: [Place: [Message]] = [:]
    /// The same requests by their receivers, after the client's request, in the order of arrival.
    private var arrivals: [Place: [Message]] = [:]
    /// The time within which a node reacts to a message: a third of a hop, and at least 10 ms.
    private let reactionTime: TimeSpan
    private let roundTrip: TimeSpan

    /// Nil unless the messages of `opening` show values.
    init?(_ opening: Diagnosis) {
        guard let flow = opening.valueFlow, !flow.carriers.isEmpty else { return nil }
        self.flow = flow
        log = opening.trafficLog

        let hops = flow.carriers.map(\.message).filter { $0.arrivedAt != nil }
        let latency = hops.map { $0.time - $0.sentAt }.median ?? .zero
        reactionTime = max(.milliseconds(10), latency / 3)
        roundTrip = latency * 2

        for (value, request) in flow.additions {
            arrivals[Place(node: request.destination, value: value)] = [request]
        }

        // An acknowledgement of any name may list a value too. But it has another type than the
        // first message with that value.
        var forwardTypes: [ValueID: String] = [:]
        for carrier in flow.carriers where carrier.values.count == 1 {
            let message = carrier.message
            guard let value = carrier.values.min(), !message.isReply,
                opening.isNode(message.sender), opening.isNode(message.destination),
                forwardTypes[value, default: message.type] == message.type
            else { continue }

            forwardTypes[value] = message.type
            forwards[Place(node: message.sender, value: value), default: []].append(message)
            guard message.arrivalOrder != nil else { continue }
            arrivals[Place(node: message.destination, value: value), default: []].append(message)
        }
        arrivals = arrivals.mapValues {
            $0.sorted { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
        }
    }

    private func isPrompted(_ message: Message, by trigger: Message) -> Bool {
        guard let arrival = trigger.arrivalOrder, arrival < message.sendOrder else { return false }
        return message.sentAt - trigger.time < reactionTime
    }

    private func isForwardedAtOnce(_ place: Place) -> Bool {
        guard let arrival = arrivals[place]?.first, let forward = forwards[place]?.first else {
            return false
        }
        return isPrompted(forward, by: arrival)
    }

    /// Returns true if a node sent `message` when its wait for `request` had ended: the reply has
    /// prompted the message, or it was overdue and came only later, as after a time-out.
    private func follows(_ message: Message, waitFor request: Message) -> Bool {
        guard let reply = log.answer(to: request), let arrival = reply.arrivalOrder else {
            return false
        }
        let isOverdue = message.sentAt - request.sentAt > roundTrip + reactionTime
        return isPrompted(message, by: reply) || (isOverdue && arrival > message.sendOrder)
    }

    // MARK: Known values

    /// Finds nodes that forward a value again when another copy of it arrives.
    ///
    /// - Symptom: values cross the same link several times.
    /// - Evidence: nodes forward new values at once, and copies prompt over a third of the repeats.
    /// - Ruled out: each repeat that comes late enough for a timer. The retry of one node arrives
    ///   just as the timer of the next node fires, and so seems to prompt that node's retry.
    ///
    /// The mistake has the given `kind`, and its finding the given `ending`.
    func findForwardingOfKnownValues(as kind: Mistake.Kind, ending: String = "") -> Mistake? {
        let repeats = forwards.keys.compactMap(firstRepeat)
            .sorted { $0.message.sendOrder < $1.message.sendOrder }
        let sample = Array(repeats.prefix(Self.sampleSize))
        guard areRepeatsCommon, mostlyForwardsAtOnce(Set(sample.map(\.place.value))) else {
            return nil
        }

        let timerDelay = timerDelay(in: sample)
        let cases = sample.filter { candidate in
            let isTooEarlyForTimer = timerDelay.map { candidate.delay * 2 < $0 } ?? true
            return candidate.copy != nil && isTooEarlyForTimer
        }
        guard let first = cases.first, cases.count >= Self.minCaseCount,
            cases.count * 3 > sample.count
        else { return nil }

        return Mistake(
            kind, of: Mistake.allNodes, at: first.message.sentAt,
            "forward values that they already know: \(first.place.node) sent \(first.place.value) "
                + "to \(first.message.destination) again as soon as another copy arrived\(ending)",
            evidence: Message.timeline([first.original, first.copy, first.message]),
            advice: "Forward only what is new. If a node already has a value, it must not pass "
                + "that value on again, but still send any reply that the sender expects.")
    }

    private func firstRepeat(at place: Place) -> Repeat? {
        // A node that is late with a new value would be late with a copy too.
        guard let messages = forwards[place], isForwardedAtOnce(place) else { return nil }

        var originals: [String: Message] = [:]
        for message in messages {
            guard let original = originals[message.destination] else {
                originals[message.destination] = message
                continue
            }
            let copy = arrivals[place]?.dropFirst().first { isPrompted(message, by: $0) }
            return Repeat(place: place, original: original, message: message, copy: copy)
        }
        return nil
    }

    /// True if more than one in ten forwards is a repeat.
    private var areRepeatsCommon: Bool {
        let count = forwards.values.reduce(0) { $0 + $1.count }
        let firstCount = forwards.values.reduce(0) { $0 + Set($1.map(\.destination)).count }
        return (count - firstCount) * 10 > count
    }

    /// Returns true if the clients' requests have prompted the first forwards of most `values`.
    private func mostlyForwardsAtOnce(_ values: Set<ValueID>) -> Bool {
        let promptCount = values.count { value in
            guard let origin = flow.additions[value]?.destination else { return false }
            return isForwardedAtOnce(Place(node: origin, value: value))
        }
        return promptCount * 2 > values.count
    }

    /// Returns the typical time after which a timer repeats a value; nil if none seems to.
    ///
    /// Only the very first repeat of each value counts, because no retry can have prompted it.
    private func timerDelay(in repeats: [Repeat]) -> TimeSpan? {
        let firstRepeats = Dictionary(grouping: repeats, by: \.place.value).values.map { $0[0] }
        let unprompted = firstRepeats.filter { $0.copy == nil }
        return unprompted.count * 2 >= firstRepeats.count ? unprompted.map(\.delay).median : nil
    }

    // MARK: Waiting for neighbours

    /// Finds nodes that answer a client only after their neighbours have answered them.
    ///
    /// - Symptom: clients wait long for their replies.
    /// - Evidence: most replies follow a wait for a neighbour's confirmation of the same value.
    /// - Ruled out: if nodes ignore requests. Clients then wait for another reason.
    func findLateAnswers() -> Mistake? {
        let calls = flow.additions.compactMap { value, request in
            log.answer(to: request).map { (value, CompletedCall(request: request, answer: $0)) }
        }
        let cases = calls.compactMap { value, call in
            confirmation(of: value, awaitedBy: call).map { (call: call, confirmation: $0) }
        }
        let waits = cases.map { $0.call.answer.sentAt - $0.call.request.sentAt }
        guard let first = cases.min(by: { $0.call.end < $1.call.end }), let wait = waits.median,
            cases.count >= Self.minCaseCount, cases.count * 2 > calls.count,
            wait >= .milliseconds(100), !ignoresRequests
        else { return nil }

        let manner = findCallsInTurn() == nil ? "" : ", which they call one after the other"
        return Mistake(
            .waitingForPeers, of: Mistake.allNodes, at: first.call.answer.sentAt,
            "answer too late: they first wait for the replies of their neighbours\(manner), so a "
                + "client waits about \(wait.inSeconds.fixed(1)) s",
            evidence: Message.timeline([first.call.request, first.confirmation, first.call.answer]),
            advice: "Answer first. Then forward the value to all neighbours in parallel, without "
                + "waiting for a reply, and retry in the background.")
    }

    /// Returns the message for which the reply to `call` has waited: a peer's reply to `value`, or
    /// a message that lists that value.
    private func confirmation(of value: ValueID, awaitedBy call: CompletedCall) -> Message? {
        let during = flow.carriers.between(call.start, and: call.end, by: \.message.sendOrder)
        for carrier in during.reversed() where carrier.values.contains(value) {
            let message = carrier.message
            if message.sender == call.node && follows(call.answer, waitFor: message) {
                return log.answer(to: message)
            }
            if message.destination == call.node && isPrompted(call.answer, by: message) {
                return message
            }
        }
        return nil
    }

    /// True if over one in twenty requests with a value got no reaction: its receiver has neither
    /// answered it, nor forwarded the value at once.
    private var ignoresRequests: Bool {
        // A late reply can silence a node, so only the time before the first time-out counts.
        let end = min(log.timing.end - .milliseconds(500), .zero + log.timing.timeout)

        var count = 0
        var ignoredCount = 0
        for (place, requests) in arrivals {
            for request in requests where request.id != nil && request.time < end {
                count += 1
                guard request.answerIndex == nil else { continue }
                let wasForwarded =
                    forwards[place]?.contains { isPrompted($0, by: request) } ?? false
                if !wasForwarded { ignoredCount += 1 }
            }
        }
        return ignoredCount * 20 > count
    }

    /// Finds nodes that send a value to a neighbour only when the previous one has answered.
    ///
    /// - Symptom: values wait at nodes.
    /// - Evidence: most forwards to a node's second receiver follow a wait for the first one.
    /// - Ruled out: if nodes ignore requests.
    func findCallsInTurn() -> Mistake? {
        var pairCount = 0
        var cases: [(first: Message, second: Message)] = []
        for messages in forwards.values {
            let first = messages[0]
            guard let index = messages.firstIndex(where: { $0.destination != first.destination })
            else { continue }

            pairCount += 1
            let second = messages[index]
            if let awaited = messages[..<index].first(where: { follows(second, waitFor: $0) }) {
                cases.append((awaited, second))
            }
        }
        guard let example = cases.min(by: { $0.second.sendOrder < $1.second.sendOrder }),
            cases.count >= Self.minCaseCount, cases.count * 2 > pairCount, !ignoresRequests
        else { return nil }

        return Mistake(
            .waitingForPeers, of: Mistake.allNodes, at: example.second.sentAt,
            "call their neighbours one after the other, and wait for each reply",
            evidence: Message.timeline([
                example.first, log.answer(to: example.first), example.second,
            ]),
            advice: "Forward a value to all neighbours in parallel, without waiting for a reply.")
    }
}
