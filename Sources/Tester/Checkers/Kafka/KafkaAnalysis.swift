/// Finds the anomalies of a log by Maelstrom's rules.
///
/// Each message gets an index within its key: the rank of its offset among all observed offsets.
struct KafkaAnalysis {
    /// The types of anomalies, causes before consequences, with the rule that each breaks.
    private static let rules: KeyValuePairs = [
        "inconsistent-offsets":
            "Each offset of a key belongs to one message.",
        "duplicate": "Each message has one offset, which 'send_ok' and polls return.",
        "lost-write": "An acknowledged message stays in the log, at its offset.",
        "G1a":
            "A refused message must not be in the log. If that is not certain, reply with error "
            + "13 instead of a definite error.",
        "int-nonmonotonic-poll": orderOfPolls, "nonmonotonic-poll": orderOfPolls,
        "int-poll-skip": startOfPolls, "poll-skip": startOfPolls,
        "nonmonotonic-send": orderOfSends, "int-nonmonotonic-send": orderOfSends,
        "G1c": orderOfTime, "G1c-realtime": orderOfTime,
        "unseen": "Polls must eventually return every acknowledged message.",
        "int-send-skip": orderOfTime,
    ]
    private static let orderOfPolls =
        "A poll returns messages in the order of their offsets, and each only once."
    private static let startOfPolls = "A poll returns all messages from the requested offset on."
    private static let orderOfSends =
        "Each new message needs an offset above all earlier ones of its key."
    private static let orderOfTime = "A message must not appear in polls before it was sent."

    private let log: KafkaHistory
    private var list: [Anomaly] = []
    /// True if no send or poll is known to follow another.
    private(set) var hasEmptyTransactionGraph = false

    /// The index of each message, by its last offset if it has several; nil if it has no offset.
    private var indices: [Int?]
    /// The messages of each key by index.
    private var orders: [[Int32]]

    init(_ log: KafkaHistory) {
        self.log = log
        indices = Array(repeating: nil, count: log.messages.count)
        orders = Array(repeating: [], count: log.keys.values.count)
        let messages = GroupedLists(Array(0..<Int32(indices.count)), count: orders.count) {
            log.messages[Int($0)].key
        }
        for key in 0..<Int32(orders.count) { checkOffsets(key, messages[key]) }
        checkSequences()
        checkTime()
    }

    /// The anomalies, causes before consequences.
    var anomalies: [Anomaly] {
        // If all polls are empty, that is the first thing to report.
        let pollsAreAlwaysEmpty =
            log.messages.allSatisfy { $0.firstPollOperation == nil }
            && log.operations.contains { $0.outcome == .ok && $0.isPoll }
        var anomalies = list.ranked(by: Self.rules)
        if pollsAreAlwaysEmpty, let index = anomalies.firstIndex(where: { $0.type == "unseen" }) {
            anomalies.insert(anomalies.remove(at: index), at: 0)
        }
        return anomalies.map { anomaly in
            var anomaly = anomaly
            anomaly.isForbidden = anomaly.type != "int-send-skip"
            // A later poll may show the message.
            anomaly.isCertain = !["lost-write", "unseen"].contains(anomaly.type)
            return anomaly
        }
    }

    // MARK: Each key

    private mutating func checkOffsets(_ key: Int32, _ messages: [Int32]) {
        let name = "key \(log.name(ofKey: key))"
        var observations = messages.flatMap { message in
            log.messages[Int(message)].observations.map { (offset: $0.offset, message: message) }
        }
        observations.sort { ($0.offset, $0.message) < ($1.offset, $1.message) }
        var order: [Int32] = []
        var firstIndices: [Int32: Int] = [:]
        var latest: (offset: Int, message: Int32)?
        for (offset, message) in observations {
            if let latest, latest.offset == offset {
                guard latest.message != message else { continue }
                list.addInOrder(
                    "inconsistent-offsets",
                    "two messages got the same offset: \(name), offset \(offset)",
                    [latest.message, message].map { log.offsetEvidence(of: $0, at: offset) })
            } else {
                order.append(message)
            }
            latest = (offset, message)
            let index = order.count - 1
            if firstIndices[message] == nil {
                firstIndices[message] = index
            } else {
                list.addInOrder(
                    "duplicate", "a message has two offsets: \(log.keyAndMessage(of: message))",
                    log.messages[Int(message)].observations.prefix(2).map {
                        log.offsetEvidence(of: message, at: $0.offset)
                    })
            }
            indices[Int(message)] = index
        }
        orders[Int(key)] = order
        checkReaders(name, messages, order, firstIndices)
    }

    private mutating func checkReaders(
        _ name: String, _ messages: [Int32], _ order: [Int32], _ firstIndices: [Int32: Int]
    ) {
        let read = messages.filter { log.messages[Int($0)].firstPollOperation != nil }
        let last = read.max { (indices[Int($0)] ?? -1) < (indices[Int($1)] ?? -1) }
        let lastIndex = last.flatMap { indices[Int($0)] } ?? -1
        for message in messages {
            guard let sender = log.messages[Int(message)].sendOperation else { continue }
            let outcome = log.operations[sender].outcome
            let isRead = log.messages[Int(message)].firstPollOperation != nil
            if isRead, outcome == .failed {
                list.addInOrder(
                    "G1a", "a refused message was polled: \(log.keyAndMessage(of: message))",
                    [log.sendEvidence(of: message), log.pollEvidence(of: message)])
            }
            guard !isRead, outcome == .ok else { continue }
            if let index = firstIndices[message], let last, index <= lastIndex {
                list.addInOrder(
                    "lost-write", "a message was lost: \(log.keyAndMessage(of: message))",
                    [log.sendEvidence(of: message), log.pollEvidence(of: last)])
            }
            list.addInOrder(
                "unseen", "a message was never polled: \(log.keyAndMessage(of: message))",
                [log.sendEvidence(of: message)])
        }
    }

    // MARK: Each process

    /// The last index that a process sent or polled, with the operation.
    private typealias Last = [Int32: (message: Int32, index: Int, operation: Int)]

    private mutating func checkSequences() {
        var polls: [Int: Last] = [:]
        var sends: [Int: Last] = [:]
        let order = log.operations.indices.sorted {
            log.operations[$0].end?.index ?? .max < log.operations[$1].end?.index ?? .max
        }
        for number in order where log.operations[number].outcome != .failed {
            let operation = log.operations[number]
            for step in operation.steps {
                switch step {
                case .assign(let keys):
                    let process = operation.process
                    polls[process] = polls[process]?.filter { keys.contains($0.key) }
                    sends[process] = sends[process]?.filter { keys.contains($0.key) }
                case .send(let entry):
                    checkSend(entry.message, number, &sends[operation.process, default: [:]])
                case .poll(let key, let entries):
                    checkPoll(key, entries, number, &polls[operation.process, default: [:]])
                }
            }
        }
    }

    private mutating func checkSend(_ message: Int32, _ operation: Int, _ last: inout Last) {
        guard let index = indices[Int(message)] else { return }
        let key = log.messages[Int(message)].key
        if let previous = last[key] {
            let name = "key \(log.name(ofKey: key))"
            let isWithin = previous.operation == operation
            let evidence = [log.sendEvidence(of: previous.message), log.sendEvidence(of: message)]
            if index < previous.index || message == previous.message {
                list.addInOrder(
                    isWithin ? "int-nonmonotonic-send" : "nonmonotonic-send",
                    "a later message got an earlier offset: \(log.keyAndMessage(of: message))",
                    evidence)
            } else if isWithin, index > previous.index + 1 {
                list.addInOrder("int-send-skip", "other sends were interleaved: \(name)", evidence)
            }
        }
        last[key] = (message, index, operation)
    }

    private mutating func checkPoll(
        _ key: Int32, _ entries: [KafkaHistory.Entry], _ operation: Int, _ last: inout Last
    ) {
        // After an empty list, the next poll is not compared with earlier polls.
        guard !entries.isEmpty else { return last[key] = nil }
        for entry in entries {
            guard let index = indices[Int(entry.message)] else { continue }
            if let previous = last[key] {
                let prefix = previous.operation == operation ? "int-" : ""
                if index < previous.index || entry.message == previous.message {
                    addStep(
                        prefix + "nonmonotonic-poll", previous.message, entry.message, operation)
                } else if index > previous.index + 1 {
                    addStep(
                        prefix + "poll-skip", previous.message, entry.message, operation,
                        skipped: orders[Int(key)][previous.index + 1])
                }
            }
            last[key] = (entry.message, index, operation)
        }
    }

    /// Adds the anomaly of a client polling `next` right after `previous`.
    private mutating func addStep(
        _ type: String, _ previous: Int32, _ next: Int32, _ operation: Int, skipped: Int32? = nil
    ) {
        let summary =
            skipped.map { "a poll skipped a message: \(log.keyAndMessage(of: $0))" }
            ?? "a poll went backwards: \(log.keyAndMessage(of: next)) "
            + "after \(log.text(ofMessage: previous))"
        let words =
            "polled \(log.text(ofMessage: next)) right after \(log.text(ofMessage: previous))"
        let sending = skipped.flatMap { log.sendEvidence(of: $0) }
        list.addInOrder(type, summary, [sending, log.evidence(in: operation, words)])
    }

    // MARK: Time

    /// Looks for messages that were polled before they were sent.
    private mutating func checkTime() {
        var graph = DependencyGraph(transactionCount: log.operations.count, hasRegisters: false)
        var events: [DependencyGraph.Event] = []
        for (number, operation) in log.operations.enumerated() {
            if operation.isAssignment { continue }
            let number = Int32(number)
            events.append(
                .init(index: operation.begin.index, transaction: number, isCompletion: false))
            if operation.outcome == .ok, let end = operation.end {
                events.append(.init(index: end.index, transaction: number, isCompletion: true))
            }
            for case .poll(_, let entries) in operation.steps {
                for entry in entries {
                    guard let sender = log.messages[Int(entry.message)].sendOperation,
                        log.operations[sender].outcome != .failed
                    else { continue }
                    graph.add(.writeRead, from: Int32(sender), to: number, version: entry.message)
                }
            }
        }
        events.sort { $0.index < $1.index }
        graph.addRealtime(events)
        hasEmptyTransactionGraph = !graph.hasDataDependencies && !graph.hasOrderingEdges(.realtime)
        for finding in CycleSearch.findings(in: graph, upTo: .realtime) {
            let type = finding.form.name + finding.ordering.anomalySuffix
            let message = finding.example?.steps.first { $0.version >= 0 }?.version
            let name = message.map { ": " + log.keyAndMessage(of: $0) }
            list.addInOrder(
                type, "a message was polled before it was sent" + (name ?? ""),
                message.map { [log.pollEvidence(of: $0), log.sendEvidence(of: $0)] } ?? [])
        }
    }
}

extension [Anomaly] {
    /// Adds an instance of an anomaly, with its evidence in history order.
    fileprivate mutating func addInOrder(
        _ type: String, _ summary: @autoclosure () -> String,
        _ evidence: @autoclosure () -> [Evidence?]
    ) {
        add(type, summary(), evidence().compactMap(\.self).inHistoryOrder)
    }
}
