/// The text about keys and messages in reports: their names, and lines of evidence such as
/// `sent 3, and got offset 12`.
extension KafkaHistory {
    // MARK: Names

    func name(ofKey key: KeyID) -> String { keys.values[Int(key)].plainText }

    func text(ofMessage message: MessageID) -> String { "\(messages[Int(message)].value)" }

    /// Returns the key and the message as text, such as `key 7, message 3`.
    func keyAndMessage(of message: MessageID) -> String {
        "key \(name(ofKey: messages[Int(message)].key)), message \(text(ofMessage: message))"
    }

    // MARK: Evidence

    /// Returns a line of evidence, at the time when the client saw the operation's outcome, or
    /// else when the operation began.
    func evidence(in operation: Int, _ text: String) -> Evidence {
        let operation = operations[operation]
        return Evidence(operation.process, at: operation.end ?? operation.begin, text)
    }

    /// Returns a line such as `sent 3, and got offset 12`; nil if no client sent the message.
    func sendEvidence(of message: MessageID) -> Evidence? {
        let message = messages[Int(message)]
        guard let send = message.sendOperation else { return nil }

        let offset = message.observations.first { $0.operation == send }?.offset
        let ending =
            switch operations[send].outcome {
            case .ok: offset.map { ", and got offset \($0)" } ?? ""
            case .failed: ", which failed"
            case .indeterminate, .open: ", and got no reply"
            }
        return evidence(in: send, "sent \(message.value)" + ending)
    }

    /// Returns a line such as `polled 3`; nil if no client polled the message.
    func pollEvidence(of message: MessageID) -> Evidence? {
        guard let poll = messages[Int(message)].firstPollOperation else { return nil }
        return evidence(in: poll, "polled \(text(ofMessage: message))")
    }

    /// Returns the first send or poll that gave a message this offset, such as
    /// `polled 8 at offset 12`; nil if there is none.
    func offsetEvidence(of message: MessageID, at offset: Int) -> Evidence? {
        let observation = messages[Int(message)].observations.first { $0.offset == offset }
        guard let operation = observation?.operation else { return nil }

        if operation == messages[Int(message)].sendOperation { return sendEvidence(of: message) }
        return evidence(in: operation, "polled \(text(ofMessage: message)) at offset \(offset)")
    }

    // MARK: The history of a key

    private static let emptyPollText = "polled nothing"
    private static var maxShownMessages: Int { 8 }

    /// Consecutive empty polls of one client.
    private struct EmptyPolls {
        /// The index of the line that stands for all of them.
        let lineIndex: Int
        var count = 1
    }

    /// Returns all operations on a key, in the order in which clients saw their outcomes.
    func keyHistory(ofKey key: KeyID) -> [Evidence] {
        var lines: [Evidence] = []
        for operation in operations.indices {
            for step in operations[operation].steps {
                if let line = line(for: step, of: operation, ifAbout: key) { lines.append(line) }
            }
        }
        return Self.mergingEmptyPolls(lines.inHistoryOrder)
    }

    private func line(for step: Step, of operation: Int, ifAbout key: KeyID) -> Evidence? {
        switch step {
        case .send(let entry) where messages[Int(entry.message)].key == key:
            sendEvidence(of: entry.message)
        case .poll(let polledKey, let entries) where polledKey == key:
            evidence(in: operation, text(ofPoll: entries))
        case .assign(let keys) where keys.contains(key):
            evidence(in: operation, "was assigned the key")
        default: nil
        }
    }

    /// Returns a poll as text, with each offset before its message: `polled {12: 3, 13: 8}`.
    private func text(ofPoll entries: [Entry]) -> String {
        guard !entries.isEmpty else { return Self.emptyPollText }

        let pairs = entries.prefix(Self.maxShownMessages).map { entry in
            let offset = entry.offset?.description ?? "?"
            return "\(offset): \(text(ofMessage: entry.message))"
        }
        let ellipsis = entries.count > Self.maxShownMessages ? ", …" : ""
        return "polled {\(pairs.joined(separator: ", "))\(ellipsis)}"
    }

    /// Returns the lines with each client's consecutive empty polls merged into one line, such as
    /// `polled nothing, 2 times`.
    private static func mergingEmptyPolls(_ lines: [Evidence]) -> [Evidence] {
        var merged: [Evidence] = []
        var emptyPollsByProcess: [Int: EmptyPolls] = [:]
        for line in lines {
            if line.text != emptyPollText {
                emptyPollsByProcess[line.process] = nil
                merged.append(line)
            } else if var polls = emptyPollsByProcess[line.process] {
                polls.count += 1
                emptyPollsByProcess[line.process] = polls
                merged[polls.lineIndex] = Evidence(
                    line.process, at: merged[polls.lineIndex].moment,
                    "\(emptyPollText), \(polls.count) times")
            } else {
                emptyPollsByProcess[line.process] = EmptyPolls(lineIndex: merged.count)
                merged.append(line)
            }
        }
        return merged
    }
}
