import Engine
import Text

/// Observations about the values that the final reads of a set workload lack.
///
/// A summary comes first: `the final reads lack values: 5 of 30 at n0, 12 at n1`. Then the missing
/// values are grouped by their `Fate`. For up to two of the largest groups, one value is followed
/// through its carriers.
extension Diagnosis {
    /// A statement about a missing value, with the messages that show it.
    struct TracedFact {
        let text: String
        /// In any order; an element is nil if the run has no such message.
        let messages: [Message?]
    }

    /// The reasons why a value can be missing at a node, the most informative first.
    private enum Fate: CaseIterable {
        /// A client added the value at this node.
        case added
        /// A message brought the value before the final read.
        case delivered
        /// The network dropped every message that carried the value to this node.
        case dropped
        /// A message with the value was not dropped, but had not arrived when the final read began.
        case late
        /// No message to this node contained the value.
        case neverSent
    }

    private struct FateGroup {
        let fate: Fate
        let values: ValueSet
        /// The earliest of the values.
        let example: ValueID
        /// A final read that lacks `example` for this reason.
        let finalRead: IncompleteRead

        var node: String { finalRead.node }
        /// The subject of a sentence about the group, such as `3 values`.
        var subject: String { values.count.withNoun("value") }
        var pronoun: String { values.count == 1 ? "it" : "them" }
    }

    private static var maxMissingValueDetails: Int { 2 }

    func observationsOfMissingValues() -> [Observation] {
        guard let first = incompleteReads.first else { return [] }
        let summary = summaryOfIncompleteReads(startingWith: first)
        // There is no flow if the traffic log has discarded its oldest messages.
        guard let flow = valueFlow else { return [summary] }

        var groups = groupsByFate(in: flow).sorted { $0.values.count > $1.values.count }
        var details: [Observation] = []
        if let backlog {
            // A backlog explains the values that were late or never sent, so it is reported in
            // their place.
            groups.removeAll { $0.fate == .neverSent || $0.fate == .late }
            details.append(observation(of: backlog))
        }

        let shownGroups = groups.prefix(Self.maxMissingValueDetails - details.count)
        details += shownGroups.compactMap { observation(of: $0, in: flow) }

        if details.isEmpty, let fallback = observationOfUntraceableValue(of: first, in: flow) {
            details.append(fallback)
        }
        return [summary] + details
    }

    /// Returns how many values each node lacks. Only the first count has the total, `of 30`. If
    /// just one node lacks values, the first of those values are listed too:
    /// `the final reads lack values: 5 of 30 at n1 (3 5 8 …)`.
    private func summaryOfIncompleteReads(startingWith first: IncompleteRead) -> Observation {
        let counts = incompleteReads.map { finalRead in
            let missing = finalRead.missingValues
            var text = "\(missing.count)"
            if finalRead.node == first.node { text += " of \(trafficLog.addedValueCount)" }
            text += " at \(finalRead.node)"
            if incompleteReads.count == 1 { text += " (\(Array(missing).listed(atMost: 3)))" }
            return text
        }
        return Observation(
            .missingValues, at: first.read.answer.sentAt,
            "the final reads lack values: \(counts.listed(atMost: 5, separator: ", "))",
            isDefect: true)
    }

    // MARK: Grouping the values by fate

    /// Groups the missing values by fate. Each value counts once, under the first `Fate` that it
    /// has at any node. If n1 lost 5 after its delivery and so never sent it to n2, then 5 counts
    /// only as `delivered`.
    private func groupsByFate(in flow: ValueFlow) -> [FateGroup] {
        let carriersByReceiver = Dictionary(grouping: flow.carriers, by: \.message.destination)
        var counted = ValueSet()
        var groups: [FateGroup] = []
        for fate in Fate.allCases {
            var values = ValueSet()
            var earliest: (value: ValueID, finalRead: IncompleteRead)?
            for finalRead in incompleteReads {
                let carriers = carriersByReceiver[finalRead.node] ?? []
                let missing = missingValues(of: finalRead, with: fate, carriers: carriers, in: flow)
                let uncounted = missing.subtracting(counted)
                values.formUnion(uncounted)

                guard let value = uncounted.min() else { continue }
                if let earliest, earliest.value <= value { continue }
                earliest = (value, finalRead)
            }

            guard let earliest else { continue }
            counted.formUnion(values)
            let group = FateGroup(
                fate: fate, values: values, example: earliest.value, finalRead: earliest.finalRead)
            groups.append(group)
        }
        return groups
    }

    /// Returns the missing values of a final read that have a fate, given the `carriers` to its
    /// node. The result may include values that also have a fate that `Fate` lists earlier.
    private func missingValues(
        of finalRead: IncompleteRead, with fate: Fate, carriers: [ValueFlow.Carrier],
        in flow: ValueFlow
    ) -> ValueSet {
        let missing = finalRead.missingValues
        func carried(by isIncluded: (Message) -> Bool) -> ValueSet {
            var values = ValueSet()
            for carrier in carriers where isIncluded(carrier.message) {
                values.formUnion(carrier.values)
            }
            return values.intersection(missing)
        }

        switch fate {
        case .added:
            return ValueSet(missing.filter { flow.additions[$0]?.destination == finalRead.node })
        case .delivered:
            return carried { $0.arrives(before: finalRead.read.start) }
        case .dropped:
            let dropped = carried { $0.wasDropped }
            return dropped.subtracting(carried { !$0.wasDropped })
        case .late:
            // The values that arrived in time have already been counted as `delivered`.
            return carried { !$0.wasDropped }
        case .neverSent:
            // The absence of a carrier proves nothing if values also travel in unknown encodings.
            guard flow.explainsAllReads else { return ValueSet() }

            // A message that is no carrier may still have brought the value, as in a list.
            let possiblySent = flow.possibleValuesByReceiver[finalRead.node] ?? ValueSet()
            return missing.subtracting(possiblySent).subtracting(carried { _ in true })
        }
    }

    // MARK: Describing a fate

    /// Returns the size of a group, and what happened to its example.
    private func observation(of group: FateGroup, in flow: ValueFlow) -> Observation? {
        guard let addition = flow.additions[group.example] else { return nil }
        let carriers = flow.carriers.filter {
            $0.message.destination == group.node && $0.values.contains(group.example)
        }.map(\.message)

        let fact =
            switch group.fate {
            case .added: describeAdded(group, addition: addition, in: flow)
            case .delivered: describeDelivered(group, carriers: carriers, in: flow)
            case .dropped: describeDropped(group, addition: addition, carriers: carriers)
            case .late: describeLate(group, addition: addition, carriers: carriers)
            case .neverSent: describeNeverSent(group, addition: addition, in: flow)
            }
        return Observation(
            .missingValues, at: addition.sentAt, fact.text,
            evidence: Message.timeline(fact.messages))
    }

    /// Example: `3 values went from a client to a node whose own final read lacks them: 5 to n1`.
    private func describeAdded(
        _ group: FateGroup, addition: Message, in flow: ValueFlow
    ) -> TracedFact {
        // Show where the value disappeared: the last read with the value, the next read, and the
        // last carrier that arrived before that next read.
        let reads = successfulReads(of: group.node)
        let lastReadWithValue = reads.last { $0.answer.shownValues.contains(group.example) }
        let lastSeen = lastReadWithValue?.end ?? addition.sendOrder
        let nextRead = reads.first { $0.start > lastSeen }
        let arrival = lastArrival(at: group.node, before: nextRead?.start ?? 0, in: flow)

        return TracedFact(
            text: "\(group.subject) went from a client to a node whose own final read lacks "
                + "\(group.pronoun): \(group.example) to \(group.node)",
            messages: [addition, lastReadWithValue?.answer, arrival, nextRead?.answer])
    }

    /// Example: `3 values arrived at a node whose final read lacks them: 5 reached n1 once; n1
    /// shows 17 of the 20 values that came from others`.
    private func describeDelivered(
        _ group: FateGroup, carriers: [Message], in flow: ValueFlow
    ) -> TracedFact {
        let read = group.finalRead.read
        let arrived = carriers.filter { $0.arrives(before: read.start) }

        // Show the first delivery with its reply, the carrier that reached the node just before
        // that delivery, and the final read.
        let delivery = arrived.first
        let carrierBefore = lastArrival(
            at: group.node, before: delivery?.arrivalOrder ?? 0, in: flow)

        return TracedFact(
            text: "\(group.subject) arrived at a node whose final read lacks \(group.pronoun): "
                + "\(group.example) reached \(group.node) \(arrived.count.times); "
                + describeShareShown(by: read, in: flow),
            messages: [carrierBefore, delivery, delivery.flatMap(trafficLog.answer), read.answer])
    }

    /// Example: `3 values went to a node only in messages that the network dropped: 5 was sent to
    /// n1 2 times, and not again after 1.250 s`.
    private func describeDropped(
        _ group: FateGroup, addition: Message, carriers: [Message]
    ) -> TracedFact {
        let lastAttempt = carriers.last ?? addition
        return TracedFact(
            text: "\(group.subject) went to a node only in messages that the network dropped: "
                + "\(group.example) was sent to \(group.node) \(carriers.count.times), and not "
                + "again after \(lastAttempt.sentAt.secondsText)",
            messages: [carriers.first, carriers.last])
    }

    /// Example: `3 values had not arrived yet at a final read, such as 5 at n1`.
    private func describeLate(
        _ group: FateGroup, addition: Message, carriers: [Message]
    ) -> TracedFact {
        let lateCarrier = carriers.first { !$0.wasDropped }
        return TracedFact(
            text: "\(group.subject) had not arrived yet at a final read, such as \(group.example) "
                + "at \(group.node)",
            messages: [addition, lateCarrier, group.finalRead.read.request])
    }

    /// Example: `3 values appeared in no message to a node that lacks them: n0 got 5, and in the
    /// whole run sent values only to n2`.
    private func describeNeverSent(
        _ group: FateGroup, addition: Message, in flow: ValueFlow
    ) -> TracedFact {
        let omission = describeOmission(of: group.example, addedBy: addition, in: flow)
        return TracedFact(
            text: "\(group.subject) appeared in no message to a node that lacks \(group.pronoun): "
                + omission.text, messages: omission.messages)
    }

    private func lastArrival(
        at node: String, before position: Int, in flow: ValueFlow
    ) -> Message? {
        let arrived = flow.carriers.map(\.message).filter {
            $0.destination == node && $0.arrives(before: position)
        }
        return arrived.max { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
    }

    /// Returns how many of the values that had reached a node in messages its read shows:
    /// `n1 shows 17 of the 20 values that came from others`.
    private func describeShareShown(by read: CompletedCall, in flow: ValueFlow) -> String {
        var received = ValueSet()
        for carrier in flow.carriers where carrier.message.destination == read.node {
            if carrier.message.arrives(before: read.start) { received.formUnion(carrier.values) }
        }
        let fromOthers = received.filter { flow.additions[$0]?.destination != read.node }

        let shown = read.answer.shownValues
        return "\(read.node) shows \(fromOthers.count(where: shown.contains)) of the "
            + "\(fromOthers.count.withNoun("value")) that came from others"
    }

    /// Counts the messages that a node sent after a client gave it a value that is now missing.
    /// This is the fallback if no fate can be shown, as when values travel in an unknown encoding.
    ///
    ///     after it got a value that n1 lacks, n0 sent 14 messages, of which the network dropped 3;
    ///     its values cannot be traced through them
    private func observationOfUntraceableValue(
        of finalRead: IncompleteRead, in flow: ValueFlow
    ) -> Observation? {
        guard let value = finalRead.missingValues.min(), let addition = flow.additions[value] else {
            return nil
        }

        let origin = addition.destination
        let later = nonClientMessages.filter {
            $0.sender == origin && $0.sendOrder > addition.sendOrder
        }
        guard !later.isEmpty else { return nil }

        let dropped = later.filter(\.wasDropped)
        return Observation(
            .missingValues, at: addition.sentAt,
            "after it got a value that \(finalRead.node) lacks, \(origin) sent "
                + "\(later.count.withNoun("message")), of which the network dropped "
                + "\(dropped.count); its values cannot be traced through them",
            evidence: Message.timeline([addition, later.first, dropped.first]))
    }
}

extension TrafficLog.Message {
    fileprivate var wasDropped: Bool { dropReason != nil }

    fileprivate func arrives(before position: Int) -> Bool { (arrivalOrder ?? .max) < position }
}
