import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Observations on wrong sums, identifiers, offsets, registers and transactions.
extension Diagnosis {
    /// Returns the facts around the first wrong result; none if the results are right.
    func observationsOfResults() -> [Observation] {
        guard findings.validity != .valid else { return [] }
        if workload.kind == .counter { return observationsOfCounter() }
        guard let anomaly = findings.worstForbiddenAnomaly else { return [] }
        guard workload.hasKeys else { return observationsOfIdentifiers() }
        let first = workload.kind == .register ? operations(of: anomaly) : observationOfLog(anomaly)
        guard let loss = observationOfLostData() else { return [first].compactMap(\.self) }
        let isShown = loss.evidence.allSatisfy((first?.evidence ?? []).contains)
        return [first, isShown ? Observation(loss.kind, at: loss.at, loss.text) : loss]
            .compactMap(\.self)
    }

    // MARK: The messages of operations

    /// The maximum number of lines that an observation spends on messages to nodes and services.
    private static let maxLines = 12

    /// Returns an observation that continues `fact` with how the nodes handled `calls`.
    ///
    /// Among messages that may belong to other requests, it prefers messages with all `terms`, and
    /// then messages with the first term.
    func observation(
        _ fact: String, of calls: [CompletedCall], mentioning terms: [String] = []
    ) -> Observation {
        let calls = calls.sorted { $0.start < $1.start }
        let share = max(2, min(5, Self.maxLines / max(1, calls.count)))
        var shown: [Int: Message] = [:]
        var rivals: [StoreAccess] = []
        var isPart = false
        for call in calls {
            let all = messages(during: call)
            let own = isOnlyOpenRequest(call.request) ? all : preferred(all, terms) ?? all
            let part = own.prefix(share / 2) + own.suffix(share - share / 2)
            isPart = isPart || min(own.count, share) < all.count
            let stale = own.first { access($0)?.isStale == true }
            for message in part + [stale].compactMap(\.self) { shown[message.sendOrder] = message }
            rivals += foreignChanges(between: Array(part), of: call.node).prefix(2)
        }
        for rival in rivals.prefix(3) { shown[rival.request.sendOrder] = rival.request }
        let nodes = Set(calls.map(\.node) + shown.values.map(\.destination))
        let between = peerMessages.between(
            calls.first?.start ?? 0, and: calls.map(\.end).max() ?? 0, by: \.sendOrder
        ).filter { nodes.contains($0.sender) && nodes.contains($0.destination) }
        let updates = preferred(between.filter { shown[$0.sendOrder] == nil }, terms) ?? []
        for message in updates.prefix(2) + updates.suffix(1) { shown[message.sendOrder] = message }
        let lines =
            calls.map { ($0.start, traceLine(of: $0, key: terms.first)) }
            + shown.values.map { (position(of: $0), traceLine(of: $0)) }
        let lostCount = between.count { $0.dropReason != nil }
        let isMixed = calls.contains { !isOnlyOpenRequest($0.request) }
        let sentences: [String?] = [
            rivals.first.map { "Meanwhile, \($0.node) changed \($0.key.abridged) in \($0.store)" },
            lostCount == 0
                ? nil
                : "\(lostCount) of \(between.count.withNoun("message")) between them got lost",
            shown.isEmpty
                ? nil
                : "These are \(isPart ? "some of the " : "")messages from that time"
                    + (isMixed ? ", while other requests were open as well" : ""),
        ]
        return Observation(
            .wrongResult, at: calls.map(\.answer.sentAt).max() ?? .zero,
            ([fact] + circumstances(of: calls) + sentences.compactMap(\.self)).joined(
                separator: ". "),
            evidence: lines.sorted { $0.0 < $1.0 }.map(\.1))
    }

    /// Returns sentences about the nodes that answered without coordination or were killed.
    private func circumstances(of calls: [CompletedCall]) -> [String] {
        let (start, end) = (calls.map(\.start).min() ?? 0, calls.map(\.end).max() ?? 0)
        let killed = nodeNames.filter { trafficLog.wasKilled($0, from: start, to: end) }
        let local = nodeNames.filter { node in
            let own = calls.filter { $0.node == node }
            return !own.isEmpty && !own.contains(where: hasCoordinated)
        }
        return [
            local.isEmpty || nonClientMessages.isEmpty
                ? nil : "\(local.listed) answered without a reply from another node or a service",
            killed.isEmpty ? nil : "\(killed.listed) got killed in that time",
        ].compactMap(\.self)
    }

    /// Returns the changes that other nodes made to the keys of `requests` between two of them.
    private func foreignChanges(between requests: [Message], of node: String) -> [StoreAccess] {
        let own = requests.compactMap(access).filter { $0.node == node }
        let positions = own.compactMap(\.request.arrivalOrder)
        guard let start = positions.min(), let end = positions.max() else { return [] }
        let cells = Set(own.map(\.storeKey))
        return storeAccesses.between(start, and: end) { $0.request.arrivalOrder ?? 0 }
            .filter { $0.isAcceptedChange && $0.node != node && cells.contains($0.storeKey) }
    }

    /// Returns the store access for a message; nil unless a key-value service received it.
    private func access(_ message: Message) -> StoreAccess? {
        storeAccessesByNode[message.sender]?
            .between(message.sendOrder - 1, and: message.sendOrder + 1, by: \.request.sendOrder)
            .first
    }

    /// Returns the requests of a node during a call, and the requests of the nodes that it asked.
    private func messages(during call: CompletedCall) -> [Message] {
        let all = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder).prefix(
            2_000
        )
        .filter { $0.inReplyTo == nil }
        let own = all.filter { $0.sender == call.node }
        let asked = own.prefix(50).filter { isNode($0.destination) && $0.answerIndex != nil }
        return all.filter { message in
            message.sender == call.node
                || asked.contains {
                    $0.destination == message.sender && $0.arrivalOrder ?? .max < message.sendOrder
                        && trafficLog.answer(to: $0)?.sendOrder ?? 0 > message.sendOrder
                }
        }
    }

    /// Returns the messages that have all `terms` in their keys, or else anywhere, or else those
    /// with the first term; nil if there are none.
    private func preferred(_ messages: [Message], _ terms: [String]) -> [Message]? {
        guard let first = terms.first else { return nil }
        let subject = { (message: Message) in
            message.body["key"].map { Array("\($0)".utf8).numbers } ?? message.numbers
        }
        let found = messages.prefix(500).filter { subject($0).contains(first) }
        let anywhere = found.filter {
            $0.numbers.union(trafficLog.answer(to: $0)?.numbers ?? []).isSuperset(of: terms)
        }
        return [found.filter { subject($0).isSuperset(of: terms) }, anywhere, found]
            .first { !$0.isEmpty }
    }

    /// Returns the position at which a service received a message, or any other message was sent.
    private func position(of message: Message) -> Int {
        isNode(message.destination) ? message.sendOrder : message.arrivalOrder ?? message.sendOrder
    }

    /// Returns a call as one line. For a poll, only the part about `key` is included.
    private func traceLine(of call: CompletedCall, key: String?) -> String {
        let (request, answer) = (call.request.body, call.answer.body)
        var words = "\(request.bodySummary) → \(answer.replySummary)"
        if let steps = answer["txn"]?.arrayOrEmpty {
            let texts = steps.map {
                $0.arrayOrEmpty.map { $0.string ?? $0.abridged }.joined(separator: " ")
            }
            words = "txn → \(texts.joined(separator: ", "))"
        } else if let key, let start = request["offsets"]?.value(at: key),
            let lists = answer["msgs"]
        {
            words = "poll \"\(key)\" from \(start) → \(lists.value(at: key)?.abridged ?? "nothing")"
        }
        return
            "\(call.request.time.secondsText)  \(call.request.source) asks \(call.node): \(words) "
            + "(at \(call.answer.sentAt.secondsText))"
    }

    /// Returns a node's message as one line, with its time and its reply or its loss.
    func traceLine(of message: Message) -> String {
        if let access = access(message) { return access.line }
        let answer = trafficLog.answer(to: message).map {
            " → \($0.body.replySummary) "
                + "(\($0.arrivedAt.map { "at \($0.secondsText)" } ?? "the reply never arrived"))"
        }
        let loss = message.dropReason.map {
            " (lost: \($0.clause(about: "it", to: message.destination)))"
        }
        return "\(message.sentAt.secondsText)  \(message.line)\(loss ?? answer ?? "")"
    }

    /// Returns true if a node forwarded a call, or exchanged messages with a peer before replying.
    func hasCoordinated(during call: CompletedCall) -> Bool {
        if call.answer.source != call.node { return true }
        let sent = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder)
            .filter { $0.sender == call.node }
        guard let first = sent.first else { return false }
        let (receivers, types) = (Set(sent.map(\.destination)), Set(sent.map(\.type)))
        return trafficLog.messages.between(first.sendOrder, and: call.end, by: \.sendOrder).contains
        {
            $0.destination == call.node && receivers.contains($0.sender)
                && $0.arrivalOrder ?? .max < call.end
                // Periodic messages may cross by chance.
                && ($0.inReplyTo != nil || !types.contains($0.type))
        }
    }

    /// Returns true if no other request of a client, among the node's latest 200, was open at the
    /// same time as this one.
    func isOnlyOpenRequest(_ request: Message) -> Bool {
        let end = trafficLog.answer(to: request)?.sendOrder ?? .max
        return !(requestsByNode[request.destination] ?? []).between(-1, and: end, by: \.sendOrder)
            .suffix(200).contains {
                $0.sendOrder != request.sendOrder
                    && trafficLog.answer(to: $0)?.sendOrder ?? .max > request.sendOrder
            }
    }

    /// Returns the overlap of calls as the end of a sentence about them.
    func describeOverlap(of calls: [CompletedCall]) -> String {
        let position = "at \(nodeNames.filter(calls.map(\.node).contains).listed)"
        let sorted = calls.sorted { $0.start < $1.start }
        let overlaps = zip(sorted, sorted.dropFirst()).contains { $0.end > $1.start }
        if calls.count == 1 { return "ran \(position)" }
        return overlaps ? "overlap in time, \(position)" : "ran one after another, \(position)"
    }

    // MARK: Registers and transactions

    /// The operations in the counterexample of an anomaly.
    private func operations(of anomaly: Anomaly) -> Observation? {
        var calls: [CompletedCall] = []
        let all = completedCalls("read", "write", "cas", "txn")
        for evidence in anomaly.evidence {
            // The history has the time at which the tester began to read the reply.
            let time = Instant(microseconds: evidence.moment.nanoseconds / 1_000)
            let node = nodeNames[
                evidence.process % (clientCount ?? nodeNames.count) % nodeNames.count]
            let near = all.filter { call in
                call.node == node && call.answer.sentAt + .milliseconds(1) >= time
                    && call.answer.sentAt < time + .milliseconds(20)
            }
            let terms = Array(evidence.text.prefix { $0 != "(" && $0 != ";" }.utf8).numbers
            let rank = { (call: CompletedCall) in
                (
                    terms.subtracting(call.request.numbers).subtracting(call.answer.numbers).count,
                    abs(call.answer.sentAt.microseconds - time.microseconds)
                )
            }
            if let call = near.min(by: { rank($0) < rank($1) }),
                !calls.contains(where: { $0.start == call.start })
            {
                calls.append(call)
            }
        }
        guard let first = calls.first else { return nil }
        let noun = workload.replyFieldsByType["txn"] == nil ? "operation" : "transaction"
        var fact =
            "\(calls.count.withNoun(noun)) of the first anomaly \(describeOverlap(of: calls))"
        // The minimal counterexample may omit the request that caused the anomaly.
        let (start, end) = (calls.map(\.start).min() ?? 0, calls.map(\.end).max() ?? 0)
        let others = completedCalls("write", "cas").filter { call in
            call.start < end && call.end > start && call.key == first.key
                && !calls.contains { $0.start == call.start }
                && ![20, 22].contains(call.answer.body["code"] ?? .null)
        }.sorted { ($0.answer.isOk ? 0 : 1, $0.end) < ($1.answer.isOk ? 0 : 1, $1.end) }
        if !others.isEmpty {
            fact +=
                ". \(others.count.withNoun("other request")) to change the key overlapped with them"
        }
        let found = observation(
            fact, of: calls + others.suffix(2), mentioning: anomaly.firstKey.map { [$0] } ?? [])
        // A single operation on one key adds nothing to the counterexample.
        return found.evidence.count > 1 || first.request.type == "txn" ? found : nil
    }
}

extension Anomaly {
    /// The first key that the anomaly names; nil if it names none.
    var firstKey: String? {
        ([summary] + evidence.map(\.text)).lazy
            .compactMap { $0.firstMatch(of: /key ([^\s,;:]+)/).map { String($0.1) } }.first
    }
}

extension TrafficLog.Message {
    /// The runs of digits in the body, without message IDs.
    fileprivate var numbers: Set<String> {
        let fields = body.members.filter { !["msg_id", "in_reply_to"].contains($0.key) }
        return fields.reduce(into: []) { $0.formUnion(Array("\($1.value)".utf8).numbers) }
    }
}

extension [UInt8] {
    /// The runs of digits in the text.
    fileprivate var numbers: Set<String> {
        Set(split { !(48...57).contains($0) }.map { String(decoding: $0, as: UTF8.self) })
    }
}

extension [String] {
    /// The names as in a sentence: `n0, n1 and n2`.
    fileprivate var listed: String {
        count < 2 ? joined() : dropLast().joined(separator: ", ") + " and " + (last ?? "")
    }
}
