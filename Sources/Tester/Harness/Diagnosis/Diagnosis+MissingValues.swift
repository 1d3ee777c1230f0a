import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Observations about the values that final reads lack.
extension Diagnosis {
    /// The final read of a node that lacks values.
    struct IncompleteRead {
        let read: CompletedCall
        let missingValues: ValueSet

        var node: String { read.node }
    }

    /// The reasons why a value can be missing at a node, the most informative first.
    private enum Fate: CaseIterable {
        /// A client added the value at this node.
        case added
        case delivered
        case dropped
        /// The value arrived after the final read, or never.
        case late
        case neverSent
    }

    // MARK: Reads

    /// The successful reads of a node, in order.
    func successfulReads(of node: String) -> [CompletedCall] {
        completedCalls("read", by: node).filter(\.answer.isOk)
    }

    /// Returns the flow of values; nil for other workloads, or if the traffic log is incomplete.
    func traceValueFlow() -> ValueFlow? {
        guard !workload.valueKeys.isEmpty, trafficLog.isComplete else { return nil }
        let shown = nodeNames.map { node in
            (
                node,
                successfulReads(of: node).reduce(into: ValueSet()) {
                    $0.formUnion($1.answer.shownValues)
                }
            )
        }
        return ValueFlow(
            trafficLog, nodeNames: nodeNames, valueKeys: workload.valueKeys,
            shownValues: Dictionary(shown, uniquingKeysWith: { first, _ in first }))
    }

    /// Returns the final reads that lack a value which was lost, or which another final read shows.
    func findIncompleteReads() -> [IncompleteRead] {
        guard !workload.valueKeys.isEmpty, let start = trafficLog.timing.finalReadsStart else {
            return []
        }
        let finalReads = nodeNames.compactMap { successfulReads(of: $0).last }
            .filter { $0.request.sentAt >= start }
        let lost = findings.results["lost"]?.arrayOrEmpty.compactMap(\.integer) ?? []
        var all = ValueSet(lost.compactMap(ValueID.init(ofClient:)))
        for read in finalReads { all.formUnion(read.answer.shownValues) }
        // The checker also reports values that no client added.
        all = ValueSet(all.filter { $0.index < trafficLog.additionCount })
        return finalReads.map {
            IncompleteRead(read: $0, missingValues: all.subtracting($0.answer.shownValues))
        }
        .filter { !$0.missingValues.isEmpty }
    }

    // MARK: Observations

    /// Returns which values are missing where, and what became of the messages that carried them.
    func observationsOfMissingValues() -> [Observation] {
        guard let first = incompleteReads.first else { return [] }
        let lacks = incompleteReads.map { gap in
            let values = gap.missingValues.prefix(3).map(\.description).joined(separator: " ")
            let total = gap.node == first.node ? " of \(trafficLog.additionCount)" : ""
            return "\(gap.missingValues.count)\(total) at \(gap.node)"
                + (incompleteReads.count == 1
                    ? " (\(values)\(gap.missingValues.count > 3 ? " …" : ""))" : "")
        }
        let summary = Observation(
            .missingValues, at: first.read.answer.sentAt,
            "the final reads lack values: "
                + lacks.listed(atMost: 5, separator: ", "),
            isDefect: true)
        guard let flow = valueFlow else { return [summary] }

        var groups = valuesByFate(in: flow).sorted { $0.values.count > $1.values.count }
        var details: [Observation] = []
        if let backlog {
            // These values were only waiting for their turn.
            groups.removeAll { $0.fate == .neverSent || $0.fate == .late }
            details = [observation(of: backlog)]
        }
        details += groups.prefix(2 - details.count).compactMap { observation(of: $0, in: flow) }
        return [summary] + (details.isEmpty ? observationOfUnreadable(flow) : details)
    }

    private struct Group {
        let fate: Fate
        var values = ValueSet()
        /// The earliest of the values, and a read that lacks it for this reason.
        var example: (value: ValueID, gap: IncompleteRead)?
    }

    /// Groups the missing values by fate. Each value counts once: nodes downstream of the loss add
    /// no information.
    private func valuesByFate(in flow: ValueFlow) -> [Group] {
        var counted = ValueSet()
        let carriers = Dictionary(grouping: flow.carriers, by: \.message.destination)
        return Fate.allCases.map { fate in
            var group = Group(fate: fate)
            for gap in incompleteReads {
                let values = values(with: fate, of: gap, carriers[gap.node] ?? [], in: flow)
                    .subtracting(counted)
                group.values.formUnion(values)
                if let value = values.min(), group.example.map({ value < $0.value }) ?? true {
                    group.example = (value, gap)
                }
            }
            counted.formUnion(group.values)
            return group
        }.filter { !$0.values.isEmpty }
    }

    private func values(
        with fate: Fate, of gap: IncompleteRead, _ carriers: [ValueFlow.Carrier], in flow: ValueFlow
    ) -> ValueSet {
        func carried(where isWanted: (Message) -> Bool) -> ValueSet {
            carriers.reduce(into: ValueSet()) {
                if isWanted($1.message) { $0.formUnion($1.values) }
            }.intersection(gap.missingValues)
        }
        switch fate {
        case .added:
            return ValueSet(
                gap.missingValues.filter { flow.additions[$0]?.destination == gap.node })
        case .delivered: return carried { $0.arrivalOrder ?? .max < gap.read.start }
        case .dropped:
            return carried { $0.dropReason != nil }.subtracting(carried { $0.dropReason == nil })
        case .late: return carried { $0.dropReason == nil }
        case .neverSent:
            guard flow.explainsAllReads else { return ValueSet() }
            return gap.missingValues.subtracting(
                flow.possibleValuesByReceiver[gap.node] ?? ValueSet()
            )
            .subtracting(carried { _ in true })
        }
    }

    private func observation(of group: Group, in flow: ValueFlow) -> Observation? {
        guard let (value, gap) = group.example, let addition = flow.additions[value] else {
            return nil
        }
        let carriers = flow.carriers.filter {
            $0.message.destination == gap.node && $0.values.contains(value)
        }.map(\.message)
        let count = group.values.count.withNoun("value")
        let them = group.values.count == 1 ? "it" : "them"
        let (text, messages): (String, [Message?])
        switch group.fate {
        case .added:
            text =
                "\(count) went from a client to a node whose own final read lacks \(them): "
                + "\(value) to \(gap.node)"
            let before = successfulReads(of: gap.node).last {
                $0.answer.shownValues.contains(value)
            }
            let after = successfulReads(of: gap.node).first {
                $0.start > before?.end ?? addition.sendOrder
            }
            let between = lastArrival(at: gap.node, before: after?.start ?? 0, in: flow)
            messages = [addition, before?.answer, between, after?.answer]
        case .delivered:
            let arrived = carriers.filter { $0.arrivalOrder ?? .max < gap.read.start }
            text =
                "\(count) arrived at a node whose final read lacks \(them): \(value) reached "
                + "\(gap.node) \(arrived.count.times); " + shareShown(by: gap, in: flow)
            let previous = lastArrival(
                at: gap.node, before: arrived.first?.arrivalOrder ?? 0, in: flow)
            messages = [
                previous, arrived.first, arrived.first.flatMap(trafficLog.answer),
                gap.read.answer,
            ]
        case .dropped:
            text =
                "\(count) went to a node only in messages that the network dropped: \(value) was "
                + "sent to \(gap.node) \(carriers.count.times), and not again after "
                + (carriers.last ?? addition).sentAt.secondsText
            messages = [carriers.first, carriers.last]
        case .late:
            text = "\(count) had not arrived yet at a final read, such as \(value) at \(gap.node)"
            messages = [addition, carriers.first { $0.dropReason == nil }, gap.read.request]
        case .neverSent:
            let (detail, shown) = omission(of: value, addedBy: addition, in: flow)
            text = "\(count) appeared in no message to a node that lacks \(them): \(detail)"
            messages = shown
        }
        return Observation(
            .missingValues, at: addition.sentAt, text, evidence: Message.timeline(messages))
    }

    private func lastArrival(at node: String, before position: Int, in flow: ValueFlow) -> Message?
    {
        flow.carriers.map(\.message).filter {
            $0.destination == node && $0.arrivalOrder ?? .max < position
        }
        .max { $0.arrivalOrder ?? 0 < $1.arrivalOrder ?? 0 }
    }

    /// Returns how many of the values that reached a node in messages its final read shows.
    private func shareShown(by gap: IncompleteRead, in flow: ValueFlow) -> String {
        let received = flow.carriers.reduce(into: ValueSet()) { all, carrier in
            if carrier.message.destination == gap.node,
                carrier.message.arrivalOrder ?? .max < gap.read.start
            {
                all.formUnion(carrier.values)
            }
        }.filter { flow.additions[$0]?.destination != gap.node }
        let shown = gap.read.answer.shownValues
        return "\(gap.node) shows \(received.count(where: shown.contains)) of the "
            + "\(received.count.withNoun("value")) that came from others"
    }

    /// Finds a node that has `value` and did not send it to a node that lacks it. Returns a clause
    /// about their link, and the messages around the arrival of the value.
    private func omission(
        of value: ValueID, addedBy addition: Message, in flow: ValueFlow
    ) -> (text: String, messages: [Message?]) {
        let lacking = incompleteReads.filter { $0.missingValues.contains(value) }.map(\.node)
        let copies = flow.carriers.filter { $0.values.contains(value) }.map(\.message)
        var holders: Set<String> = []
        let arrivals = ([addition] + copies).filter {
            $0.arrivalOrder != nil && isNode($0.destination)
                && holders.insert($0.destination).inserted
        }
        let sent = Dictionary(
            grouping: flow.carriers.map(\.message).filter { !$0.isBareAcknowledgement },
            by: \.sender)
        for arrival in arrivals {
            let holder = arrival.destination
            guard
                let receiver = sent[holder]?.first(where: { lacking.contains($0.destination) })?
                    .destination, let link = sent[holder]?.filter({ $0.destination == receiver })
            else { continue }
            let position = arrival.arrivalOrder ?? 0
            let before = peerMessages.last {
                $0.sender == holder && $0.destination == receiver && $0.type == link[0].type
                    && $0.sendOrder < position
            }
            let after = link.first { $0.sendOrder > position }
            // The reply matters if the value came while the node waited for it.
            let reply = before.flatMap(trafficLog.answer).flatMap {
                $0.arrivalOrder ?? 0 > position ? $0 : nil
            }
            let ending =
                after == nil
                ? "no value after that" : "other values, in \(link.count.withNoun("message"))"
            return (
                "\(holder) got \(value) at \(arrival.time.secondsText)"
                    + (reply == nil ? "" : ", between a request to \(receiver) and its reply")
                    + ", and sent \(receiver) \(ending)", [before, arrival, reply, after]
            )
        }
        let arrival = lastStop(among: arrivals, before: Set(lacking), sent) ?? addition
        let holder = arrival.destination
        let used =
            (nodeNames + Set(sent[holder]?.map(\.destination) ?? []).subtracting(nodeNames).sorted())
            .filter { name in sent[holder]?.contains { $0.destination == name } ?? false }
        let told = neighborNames(of: holder)
        return (
            "\(holder) got \(value), and in the whole run sent values "
                + (used.isEmpty
                    ? "to nobody" : "only to \(used.listed(atMost: 5, separator: ", "))")
                + (told.isEmpty
                    ? "" : "; 'topology' gave it \(told.listed(atMost: 5, separator: ", "))"),
            [arrival, sent[holder]?.first { $0.sendOrder > arrival.arrivalOrder ?? 0 }]
        )
    }

    /// Returns the arrival of a value at the node where it stopped, among its first `arrivals` at
    /// all nodes. `sent` has each node's messages with values.
    private func lastStop(
        among arrivals: [Message], before lacking: Set<String>, _ sent: [String: [Message]]
    ) -> Message? {
        let arrivals = arrivals.sorted { $0.arrivalOrder ?? 0 < $1.arrivalOrder ?? 0 }
        let receivers = sent.mapValues { Set($0.map(\.destination)) }
        let relays = Set(arrivals.map(\.sender))
        // A node whose links are mutual owes values to the nodes that send it theirs, as a hub
        // does.
        let debtors = arrivals.filter { arrival in
            let isSender = { (node: String) in
                receivers[node]?.contains(arrival.destination) ?? false
            }
            return lacking.contains(where: isSender)
                && receivers[arrival.destination]?.contains(where: isSender) == true
        }
        if let debtor = debtors.last(where: { relays.contains($0.destination) }) ?? debtors.last {
            return debtor
        }
        // If the last relay told several nodes, and none passed the value on, these are leaves.
        let sender = arrivals.last?.sender
        let told = arrivals.filter { $0.sender == sender }
        let areLeaves = told.count > 1 && !told.contains { relays.contains($0.destination) }
        return areLeaves ? arrivals.first { $0.destination == sender } : arrivals.last
    }

    /// Returns the messages after the addition of a missing value, if their contents are unknown.
    private func observationOfUnreadable(_ flow: ValueFlow) -> [Observation] {
        guard let gap = incompleteReads.first,
            let addition = gap.missingValues.min().flatMap({ flow.additions[$0] })
        else { return [] }
        let later = nonClientMessages.filter {
            $0.sender == addition.destination && $0.sendOrder > addition.sendOrder
        }
        guard !later.isEmpty else { return [] }
        let dropped = later.filter { $0.dropReason != nil }
        return [
            Observation(
                .missingValues, at: addition.sentAt,
                "after it got a value that \(gap.node) lacks, \(addition.destination) sent "
                    + "\(later.count.withNoun("message")), of which the network dropped "
                    + "\(dropped.count); its values cannot be traced through them",
                evidence: Message.timeline([addition, later.first, dropped.first]))
        ]
    }

    /// Returns the neighbours that `topology` gave a node.
    func neighborNames(of node: String) -> [String] {
        nodeNames.firstIndex(of: node).flatMap { neighbors?[$0] }?.map { nodeNames[$0.index] } ?? []
    }
}
