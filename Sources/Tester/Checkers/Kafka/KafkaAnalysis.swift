/// Finds the anomalies in a `KafkaHistory`, by Maelstrom's rules.
///
/// Operations and messages are given by their indices in the history.
///
/// Offsets may have gaps, so the rules compare *ranks*: if the observed offsets of a key are 10, 20
/// and 50, their ranks are 0, 1 and 2. The analysis has three passes:
///
/// 1. For each key, it ranks the offsets, and looks for duplicated and lost messages.
/// 2. For each process, it checks that the ranks of its sends and of its polls ascend.
/// 3. It looks for messages that were polled before they were sent.
struct KafkaAnalysis {
    private typealias KeyID = KafkaHistory.KeyID
    private typealias MessageID = KafkaHistory.MessageID

    /// The types of anomalies, causes before consequences, with the rule that each breaks. The
    /// prefix `int-` means that the anomaly lies within one operation.
    private static let rules: KeyValuePairs = [
        "inconsistent-offsets": "Each offset of a key belongs to one message.",
        "duplicate": "Each message has one offset, which 'send_ok' and polls return.",
        "lost-write": "An acknowledged message stays in the log, at its offset.",
        // In Maelstrom, error 13 says that the outcome of a request is unknown.
        "G1a":
            "A refused message must not be in the log. If that is not certain, reply with error "
            + "13 instead of a definite error.",
        "int-nonmonotonic-poll": orderOfPolls,
        "nonmonotonic-poll": orderOfPolls,
        "int-poll-skip": startOfPolls,
        "poll-skip": startOfPolls,
        "nonmonotonic-send": orderOfSends,
        "int-nonmonotonic-send": orderOfSends,
        "G1c": orderOfTime,
        "G1c-realtime": orderOfTime,
        "unseen": "Polls must eventually return every acknowledged message.",
        "int-send-skip": "Other sends may come between those of one transaction.",
    ]
    private static let orderOfPolls =
        "A poll returns messages in the order of their offsets, and each only once."
    private static let startOfPolls = "A poll returns all messages from the requested offset on."
    private static let orderOfSends =
        "Each new message needs an offset above all earlier ones of its key."
    private static let orderOfTime = "A message must not appear in polls before it was sent."

    private let history: KafkaHistory
    /// One anomaly of each type, in the order of discovery.
    private var found: [Anomaly] = []
    /// True if no send or poll is known to follow another. Maelstrom counts that as the anomaly
    /// `empty-transaction-graph`.
    private(set) var hasEmptyTransactionGraph = false

    /// The rank of each message, by its highest offset if it has several; nil if it has no offset.
    private var ranks: [Int?]
    /// The log of each key: its messages by rank.
    private var logs: [[MessageID]]

    init(_ history: KafkaHistory) {
        self.history = history
        let keyCount = history.keys.values.count
        ranks = Array(repeating: nil, count: history.messages.count)
        logs = Array(repeating: [], count: keyCount)

        let allMessages = Array(0..<MessageID(history.messages.count))
        let messagesByKey = GroupedLists(allMessages, count: keyCount) {
            history.messages[Int($0)].key
        }
        for key in 0..<KeyID(keyCount) {
            let messages = messagesByKey[key]
            let firstRanks = rankOffsets(of: messages, in: key)
            checkDelivery(of: messages, firstRanks: firstRanks)
        }
        checkProcesses()
        checkCausality()
    }

    var anomalies: [Anomaly] {
        var anomalies = found.ranked(by: Self.rules)

        // If all polls are empty, that is the first thing to report.
        if pollsAreAlwaysEmpty, let index = anomalies.firstIndex(where: { $0.type == "unseen" }) {
            anomalies.insert(anomalies.remove(at: index), at: 0)
        }

        for index in anomalies.indices {
            let type = anomalies[index].type
            // `int-send-skip` is reported but allowed: other clients' sends may get offsets between
            // the sends of one operation.
            anomalies[index].isForbidden = type != "int-send-skip"
            // These two are not final, because a later poll may still return the message.
            anomalies[index].isCertain = !["lost-write", "unseen"].contains(type)
        }
        return anomalies
    }

    private var pollsAreAlwaysEmpty: Bool {
        history.messages.allSatisfy { $0.firstPollOperation == nil }
            && history.operations.contains { $0.outcome == .ok && $0.isPoll }
    }

    // MARK: Each key

    /// A message at an offset at which a send or a poll observed it.
    private struct Placement {
        let offset: Int
        let message: MessageID
    }

    /// Fills `ranks` and `logs` for one key, and returns the rank of each message's lowest offset.
    ///
    /// Reports an offset with two messages (`inconsistent-offsets`), and a message with two offsets
    /// (`duplicate`):
    ///
    ///     offset  message  rank
    ///     10      a        0
    ///     10      b        0     inconsistent-offsets; the log keeps a
    ///     20      c        1
    ///     50      a        2     duplicate; the first rank of a stays 0
    private mutating func rankOffsets(of messages: [MessageID], in key: KeyID) -> [MessageID: Int] {
        var log: [MessageID] = []
        var firstRanks: [MessageID: Int] = [:]
        var previous: Placement?
        for placement in sortedPlacements(of: messages) {
            let message = placement.message
            if let previous, previous.offset == placement.offset {
                let isRepeatedObservation = previous.message == message
                if isRepeatedObservation { continue }
                reportSharedOffset(placement.offset, of: key, by: previous.message, and: message)
            } else {
                log.append(message)
            }
            previous = placement

            let rank = log.count - 1
            if firstRanks[message] == nil {
                firstRanks[message] = rank
            } else {
                reportDuplicate(message)
            }
            ranks[Int(message)] = rank
        }
        logs[Int(key)] = log
        return firstRanks
    }

    private func sortedPlacements(of messages: [MessageID]) -> [Placement] {
        var placements: [Placement] = []
        for message in messages {
            for observation in history.messages[Int(message)].observations {
                placements.append(Placement(offset: observation.offset, message: message))
            }
        }
        placements.sort { ($0.offset, $0.message) < ($1.offset, $1.message) }
        return placements
    }

    private mutating func reportSharedOffset(
        _ offset: Int, of key: KeyID, by first: MessageID, and second: MessageID
    ) {
        found.addInstance(
            "inconsistent-offsets",
            "two messages got the same offset: key \(history.name(ofKey: key)), offset \(offset)",
            [first, second].map { history.offsetEvidence(of: $0, at: offset) })
    }

    private mutating func reportDuplicate(_ message: MessageID) {
        found.addInstance(
            "duplicate", "a message has two offsets: \(history.keyAndMessage(of: message))",
            history.messages[Int(message)].observations.prefix(2).map {
                history.offsetEvidence(of: message, at: $0.offset)
            })
    }

    /// Checks that polls returned the acknowledged messages of a key, and none that was refused.
    ///
    /// - `G1a` (aborted read): the send failed, but a poll returned the message.
    /// - `lost-write`: the send succeeded and no poll returned the message, although a poll
    ///   returned another message of the same or a higher rank.
    /// - `unseen`: the send succeeded and no poll returned the message, whether it is lost or not.
    private mutating func checkDelivery(of messages: [MessageID], firstRanks: [MessageID: Int]) {
        let polled = messages.filter { history.messages[Int($0)].firstPollOperation != nil }
        // A message without a rank counts as lower than all others.
        let highestPolled = polled.max { (ranks[Int($0)] ?? -1) < (ranks[Int($1)] ?? -1) }
        let highestPolledRank = highestPolled.flatMap { ranks[Int($0)] } ?? -1

        for message in messages {
            guard let send = history.messages[Int(message)].sendOperation else { continue }
            let outcome = history.operations[send].outcome
            let isPolled = history.messages[Int(message)].firstPollOperation != nil
            if isPolled, outcome == .failed {
                found.addInstance(
                    "G1a", "a refused message was polled: \(history.keyAndMessage(of: message))",
                    [history.sendEvidence(of: message), history.pollEvidence(of: message)])
            }

            let isUnseen = outcome == .ok && !isPolled
            guard isUnseen else { continue }
            if let rank = firstRanks[message], let highestPolled, rank <= highestPolledRank {
                found.addInstance(
                    "lost-write", "a message was lost: \(history.keyAndMessage(of: message))",
                    [history.sendEvidence(of: message), history.pollEvidence(of: highestPolled)])
            }
            found.addInstance(
                "unseen", "a message was never polled: \(history.keyAndMessage(of: message))",
                [history.sendEvidence(of: message)])
        }
    }

    // MARK: Each process

    /// The place of a process in the log of a key: the message that it last sent, or last polled.
    private struct Cursor {
        let message: MessageID
        let rank: Int
        let operation: Int
    }

    private typealias Cursors = [KeyID: Cursor]

    /// Replays the operations in the order of completion, and compares each message that a process
    /// sends or polls with its previous message of the same key.
    private mutating func checkProcesses() {
        // The cursors of each process, by its number.
        var pollCursors: [Int: Cursors] = [:]
        var sendCursors: [Int: Cursors] = [:]
        // Operations that never completed come last.
        let completionOrder = history.operations.indices.sorted {
            (history.operations[$0].end?.index ?? .max)
                < (history.operations[$1].end?.index ?? .max)
        }
        for operation in completionOrder where history.operations[operation].outcome != .failed {
            let process = history.operations[operation].process
            for step in history.operations[operation].steps {
                switch step {
                case .assign(let keys):
                    // From now on the process polls these keys, and forgets its place in others.
                    pollCursors[process] = pollCursors[process]?.filter { keys.contains($0.key) }
                    sendCursors[process] = sendCursors[process]?.filter { keys.contains($0.key) }
                case .send(let entry):
                    checkSend(of: entry.message, in: operation, &sendCursors[process, default: [:]])
                case .poll(let key, let entries):
                    checkPoll(of: key, entries, in: operation, &pollCursors[process, default: [:]])
                }
            }
        }
    }

    /// Reports a send that repeats the previous message, goes back in the log, or skips a rank
    /// within one operation. A send that got no offset and was never polled is not checked.
    private mutating func checkSend(
        of message: MessageID, in operation: Int, _ cursors: inout Cursors
    ) {
        guard let rank = ranks[Int(message)] else { return }
        let key = history.messages[Int(message)].key

        if let previous = cursors[key] {
            let isSameOperation = previous.operation == operation
            if rank < previous.rank || message == previous.message {
                found.addInstance(
                    isSameOperation ? "int-nonmonotonic-send" : "nonmonotonic-send",
                    "a later message got an earlier offset: \(history.keyAndMessage(of: message))",
                    [previous.message, message].map { history.sendEvidence(of: $0) })
            } else if isSameOperation, rank > previous.rank + 1 {
                found.addInstance(
                    "int-send-skip",
                    "other sends were interleaved: key \(history.name(ofKey: key))",
                    [previous.message, message].map { history.sendEvidence(of: $0) })
            }
        }
        cursors[key] = Cursor(message: message, rank: rank, operation: operation)
    }

    /// Reports each polled message that repeats the previous message, goes back in the log, or
    /// skips a rank.
    private mutating func checkPoll(
        of key: KeyID, _ entries: [KafkaHistory.Entry], in operation: Int, _ cursors: inout Cursors
    ) {
        // After an empty list, the next poll is not compared with earlier polls.
        guard !entries.isEmpty else {
            cursors[key] = nil
            return
        }
        for entry in entries {
            guard let rank = ranks[Int(entry.message)] else { continue }
            let current = Cursor(message: entry.message, rank: rank, operation: operation)
            if let previous = cursors[key] {
                if rank < previous.rank || entry.message == previous.message {
                    reportBackwardPoll(from: previous, to: current)
                } else if rank > previous.rank + 1 {
                    reportSkippingPoll(of: key, from: previous, to: current)
                }
            }
            cursors[key] = current
        }
    }

    private mutating func reportBackwardPoll(from previous: Cursor, to current: Cursor) {
        let isSameOperation = previous.operation == current.operation
        let poll = pollEvidence(from: previous, to: current)
        found.addInstance(
            isSameOperation ? "int-nonmonotonic-poll" : "nonmonotonic-poll",
            "a poll went backwards: \(history.keyAndMessage(of: current.message)) "
                + "after \(history.text(ofMessage: previous.message))",
            [poll])
    }

    private mutating func reportSkippingPoll(
        of key: KeyID, from previous: Cursor, to current: Cursor
    ) {
        let isSameOperation = previous.operation == current.operation
        let skipped = logs[Int(key)][previous.rank + 1]
        let poll = pollEvidence(from: previous, to: current)
        found.addInstance(
            isSameOperation ? "int-poll-skip" : "poll-skip",
            "a poll skipped a message: \(history.keyAndMessage(of: skipped))",
            [history.sendEvidence(of: skipped), poll])
    }

    /// Returns a line such as `polled 8 right after 3`.
    private func pollEvidence(from previous: Cursor, to current: Cursor) -> Evidence {
        let earlier = history.text(ofMessage: previous.message)
        let later = history.text(ofMessage: current.message)
        return history.evidence(in: current.operation, "polled \(later) right after \(earlier)")
    }

    // MARK: Causality

    /// Looks for messages that were polled before they were sent.
    ///
    /// Such a message makes a cycle in the `dependencyGraph()`. For example, a send must precede
    /// the poll that returned its message, but that poll ended before the send began.
    private mutating func checkCausality() {
        let graph = dependencyGraph()
        hasEmptyTransactionGraph = !graph.hasDataDependencies && !graph.hasOrderingEdges(.realtime)

        let summary = "a message was polled before it was sent"
        for finding in CycleSearch.findings(in: graph, upTo: .realtime) {
            // `G1c`, or `G1c-realtime` if the cycle needs an edge of the real-time order.
            let type = finding.form.name + finding.ordering.anomalySuffix
            // An edge from a send to a poll has the message as its `version`; other edges have -1.
            let sendToPoll = finding.example?.steps.first { $0.version >= 0 }
            if let message = sendToPoll?.version {
                found.addInstance(
                    type, "\(summary): \(history.keyAndMessage(of: message))",
                    [history.pollEvidence(of: message), history.sendEvidence(of: message)])
            } else {
                found.addInstance(type, summary, [])
            }
        }
    }

    /// Returns the graph of which operation must precede which. Besides the real-time order, it has
    /// a `writeRead` edge from each send that did not fail to the polls of its message.
    private func dependencyGraph() -> DependencyGraph {
        var graph = DependencyGraph(transactionCount: history.operations.count, hasRegisters: false)
        var events: [DependencyGraph.Event] = []
        for (index, operation) in history.operations.enumerated() where !operation.isAssignment {
            let node = Int32(index)
            events.append(
                .init(index: operation.begin.index, transaction: node, isCompletion: false))
            if operation.outcome == .ok, let end = operation.end {
                events.append(.init(index: end.index, transaction: node, isCompletion: true))
            }

            for case .poll(_, let entries) in operation.steps {
                for entry in entries {
                    guard let send = history.messages[Int(entry.message)].sendOperation,
                        history.operations[send].outcome != .failed
                    else { continue }
                    graph.add(.writeRead, from: Int32(send), to: node, version: entry.message)
                }
            }
        }
        events.sort { $0.index < $1.index }
        graph.addRealtime(events)
        return graph
    }
}

extension [Anomaly] {
    /// Adds an instance of an anomaly, with its evidence in history order. Later instances of the
    /// same type are only counted.
    fileprivate mutating func addInstance(
        _ type: String, _ summary: @autoclosure () -> String,
        _ evidence: @autoclosure () -> [Evidence?]
    ) {
        add(type, summary(), evidence().compactMap(\.self).inHistoryOrder)
    }
}
